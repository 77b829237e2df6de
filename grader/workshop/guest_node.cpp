// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs a guest's node in the finale. It passes the room's inputs to the guest's own Raft code, and
// sends that code's reports back. Whenever an answer from the room is lost, the node restarts from
// its stored term and vote.
#include <grader/course/catalogue.hpp>
#include <grader/course/translation.hpp>
#include <grader/gradebook/outbox.hpp>
#include <grader/report/broken_rule.hpp>
#include <grader/report/printable.hpp>
#include <grader/workshop/child.hpp>
#include <grader/workshop/commands.hpp>
#include <grader/workshop/wire.hpp>

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <thread>

namespace grader::workshop {
namespace {

std::string why_idle(const Json& answer) {
  if (answer.value("is_stopped", Json()) == true) return say("workshop.node-held");
  if (answer.value("has_ended", Json()) == true) return say("workshop.node-done");
  return say("workshop.node-waits");
}

class GuestNode {
 public:
  GuestNode(const Course& course, std::string program)
      : course_(course), program_(std::move(program)) {}

  int run(const Membership& room) {
    HttpClient client(room.address);
    for (;;) {
      const Json body = {{"session", session_},
                         {"reports", std::exchange(reports_, Json::array())}};
      const std::optional<HttpResponse> response = client.post("/node", room.token, dump(body));
      if (response && response->status == 401) throw Refusal(401, say("workshop.unknown-token"));
      if (!response || response->status != 200) {
        session_.clear();
        tell(say("workshop.node-alone"));
        std::this_thread::sleep_for(std::chrono::milliseconds(500));
      } else if (!take(parse_object(response->body))) {
        return 1;
      }
    }
  }

 private:
  // Returns false iff the node has to stop.
  bool take(const Json& answer) {
    if (answer.contains("broken")) return stop(text_in(answer, "broken"), text_in(answer, "rule"));
    session_ = text_in(answer, "session");
    if (session_.empty()) tell(why_idle(answer));
    std::string deal = text_in(answer, "deal").substr(0, 32);
    // `deal` becomes part of a file name, so keep only letters and digits.
    std::erase_if(deal, [](unsigned char c) { return std::isalnum(c) == 0; });
    const auto file = outbox_file(course_.root).parent_path() / (deal + ".vote");
    for (const Json& input : answer.value("inputs", Json::array())) {
      const std::string line = input.is_string() ? one_line(input.get<std::string>()) : "";
      if (line.starts_with("start ")) process_.emplace(std::vector{program_, file.string()});
      if (!process_ || !pass(line)) return false;
    }
    return true;
  }

  bool pass(const std::string& line) {
    const std::optional<std::string> answer = process_->ask(line);
    const Json report = answer ? parse_object(*answer) : Json{{"error", process_->fate()}};
    if (report.contains("error"))
      return stop(text_in(report, "error"), rule_stated_in(text_in(report, "error")));
    tell(say("workshop.node-state", number_in(report, "id", 1, 7), text_in(report, "role"),
             number_in(report, "term", 0, INT64_MAX)));
    reports_.push_back(report);
    return true;
  }

  bool stop(const std::string& sentence, const std::string& rule_id) {
    tell(translated(one_line(sentence)));
    if (const Rule* const rule = course_.rule(rule_id))
      tell(say("workshop.node-rule", rule->id, translated(rule->sentence)));
    tell(say("workshop.node-stopped"));
    return false;
  }

  void tell(const std::string& sentence) {
    if (std::exchange(told_, sentence) == sentence) return;
    fmt::print("{}\n", sentence);
    std::fflush(stdout);
  }

  const Course& course_;
  std::string program_, session_, told_;
  Json reports_ = Json::array();
  std::optional<Child> process_;
};

}  // namespace

int run_guest_node(const Course& course, std::string program) {
  const Membership room = membership_of(course.root);
  if (program.empty()) {
    fmt::print("{}\n", say("workshop.building-node"));
    std::fflush(stdout);
    program = built_app(course.root, "room-node", "labs");
  }
  return GuestNode(course, std::move(program)).run(room);
}

}  // namespace grader::workshop
