// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the events of a run by their text, and by the actors involved.
#include <algorithm>
#include <cctype>
#include <set>
#include <tuple>

#include "tell.hpp"

namespace testkit::sim {
namespace {

bool is_part_of_word(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '+';
}

// Nodes are called n1, n2 and so on.
bool is_node_name(const std::string& name) {
  return name.size() > 1 && name[0] == 'n' && name.find_first_not_of("0123456789", 1) == name.npos;
}

}  // namespace

bool says_any(std::string_view text, const std::vector<std::string>& words) {
  return std::any_of(words.begin(), words.end(), [&](const std::string& word) {
    if (word.empty()) return false;
    for (std::size_t at = 0; (at = text.find(word, at)) != text.npos; ++at) {
      const std::size_t end = at + word.size();
      if ((at == 0 || !is_part_of_word(text[at - 1])) &&
          (end == text.size() || !is_part_of_word(text[end])))
        return true;
    }
    return false;
  });
}

void find_events(const Recorder& recorder, Breach& breach) {
  std::set<std::string> arrived;
  for (const Moment& moment : recorder.moments()) {
    if (moment.kind != EventKind::lose && says_any(moment.words, breach.words))
      breach.events.push_back(moment.number);
    if (moment.kind != EventKind::deliver || !says_any(moment.words, breach.excerpt.words))
      continue;
    if (arrived.insert(moment.words).second || moment.has_changed)
      breach.excerpt.events.push_back(moment.number);
  }
  // Put the latest events first, because they matter most if the report cannot show all of them.
  std::ranges::reverse(breach.excerpt.events);
}

bool is_between_nodes(const Recorder& recorder, const Moment& moment) {
  return moment.message != 0 && moment.actor != moment.other &&
         is_node_name(recorder.name(moment.actor)) && is_node_name(recorder.name(moment.other));
}

std::vector<std::size_t> last_node_messages(const Recorder& recorder, std::size_t most) {
  std::vector<std::size_t> found;
  std::set<std::tuple<ActorId, ActorId, std::string>> seen;
  for (std::size_t i = recorder.moments().size(); i-- > 0 && found.size() < most;) {
    const Moment& moment = recorder.moments()[i];
    if (moment.kind != EventKind::send || !is_between_nodes(recorder, moment)) continue;
    if (seen.emplace(moment.actor, moment.other, moment.words).second) found.push_back(i);
  }
  return found;
}

}  // namespace testkit::sim
