// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/notes.hpp>

#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/death.hpp>

#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <deque>
#include <mutex>
#include <stdexcept>
#include <utility>
#include <vector>

extern "C" [[gnu::weak]] void __sanitizer_set_report_path(const char* path);

namespace testkit {
namespace {

constexpr std::size_t notes_max = 20;
constexpr std::size_t noted_states_max = 5;
constexpr std::size_t noted_events_max = 16;
constexpr std::size_t state_lines_max = 16;
constexpr std::size_t note_lines_max = 36;  // the most lines that a report prints in full
constexpr std::size_t note_columns_max = 240;
constexpr suseconds_t describe_cpu_us = 300'000;
constexpr unsigned describe_limit_s = 2;

struct Note {
  std::string label;  // for a state, its name; for an event, the test step in which it happened
  Describe describe;
};

struct KeptNotes {
  std::mutex mutex;  // protects `lines`
  std::vector<std::string> lines;
  std::deque<Note> states;  // the newest first
  std::deque<Note> events;  // the newest first
  std::string step;
  std::uint64_t newest = 0;  // the number of the latest step or event; both share this counter
};

thread_local bool is_noting_thread = false;

// The notes are never freed, because the destructor of a static object may still fail a check, and
// the report of that check needs them.
KeptNotes& kept_notes() {
  static auto* const notes = new KeptNotes;
  return *notes;
}

// Isolates the child process that turns notes into text. Describing a note may run the learner's
// code. If that code reaches a stub or triggers a sanitizer, the grader must not hear of it,
// because that would change the test's verdict.
void isolate_describer() {
  disconnect();
  is_noting_thread = false;
  ::dup2(STDERR_FILENO, STDOUT_FILENO);  // silences stdout; death_of() has silenced stderr
  if (__sanitizer_set_report_path != nullptr) __sanitizer_set_report_path("stderr");
  std::signal(SIGVTALRM, SIG_DFL);
  const itimerval limit{{}, {0, describe_cpu_us}};
  ::setitimer(ITIMER_VIRTUAL, &limit, nullptr);
  ::alarm(describe_limit_s);
}

// Formats one note. Its first line starts with `margin`, and later lines are indented to match.
std::string note_lines(const std::string& margin, const Describe& describe) {
  std::string text;
  try {
    text = describe();
  } catch (...) {
    return "";
  }
  std::replace(text.begin(), text.end(), '\0', '.');
  std::string lines;
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = std::min(text.find('\n', at), text.size());
    lines += at == 0 ? margin : std::string(margin.size(), ' ');
    lines += text.substr(at, std::min(end - at, note_columns_max));
    lines += end - at > note_columns_max ? " ...\n" : "\n";
  }
  return lines;
}

std::size_t count_of_lines(const std::string& text) {
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

// Formats the notes in a child process. Returns as many whole notes as fit into `lines_max` lines,
// or the beginning of the first note if even that is too long. Returns "" if the child dies.
std::string described(const std::deque<Note>& notes, bool shows_labels, std::size_t lines_max) {
  if (notes.empty()) return "";
  const Death death = death_of([&] {
    isolate_describer();
    std::string text;
    std::string last;
    bool is_repeated = false;
    for (const Note& note : notes) {
      std::string more = note_lines(shows_labels ? note.label : "", note.describe);
      const bool was_repeated = std::exchange(is_repeated, more == std::exchange(last, more));
      if (more.empty() || (is_repeated && was_repeated)) continue;
      if (is_repeated) more = note.label + "the same, once or more\n";
      if (!text.empty() && count_of_lines(text + more) > lines_max) break;
      text += more;
    }
    while (count_of_lines(text) > lines_max) text.erase(text.rfind('\n', text.size() - 2) + 1);
    throw std::runtime_error(text);  // death_of() passes this text to the parent
  });
  return death.how == Death::How::threw ? death.sentence : "";
}

}  // namespace

void add_note(std::string line) {
  if (detail::watcher != nullptr) return;
  const std::lock_guard lock(kept_notes().mutex);
  if (kept_notes().lines.size() == notes_max) kept_notes().lines.erase(kept_notes().lines.begin());
  kept_notes().lines.push_back(std::move(line));
}

void clear_notes() {
  if (detail::watcher != nullptr) return;
  const std::lock_guard lock(kept_notes().mutex);
  kept_notes().lines.clear();
}

bool keeps_notes() { return is_noting_thread && detail::watcher == nullptr; }

void note_state(std::string_view of, Describe describe) {
  if (!keeps_notes()) return;
  std::deque<Note>& states = kept_notes().states;
  std::erase_if(states, [of](const Note& state) { return state.label == of; });
  if (states.size() == noted_states_max) states.pop_back();
  states.push_front({std::string(of), std::move(describe)});
}

std::uint64_t note_event(Describe describe) {
  if (!keeps_notes()) return 0;
  KeptNotes& kept = kept_notes();
  if (kept.events.size() == noted_events_max) kept.events.pop_back();
  kept.events.push_front({kept.step, std::move(describe)});
  return ++kept.newest;
}

std::uint64_t note_event(std::string text) {
  return note_event([text = std::move(text)] { return text; });
}

bool is_newest_event(std::uint64_t number) {
  return keeps_notes() && number != 0 && number == kept_notes().newest;
}

NotesPaused::NotesPaused() : was_kept_(std::exchange(is_noting_thread, false)) {}
NotesPaused::~NotesPaused() { is_noting_thread = was_kept_; }

void begin_notes() {
  is_noting_thread = true;
  kept_notes().states.clear();
  kept_notes().events.clear();
  note_step(0);
}

void note_step(int number) {
  if (!keeps_notes()) return;
  kept_notes().step = number == 0 ? "set-up  " : "step " + std::to_string(number) + "  ";
  ++kept_notes().newest;
}

std::string take_notes() {
  if (detail::watcher != nullptr) return "";
  KeptNotes& kept = kept_notes();
  std::string text;
  {
    const std::lock_guard lock(kept.mutex);
    for (const std::string& line : std::exchange(kept.lines, {})) text += line + "\n";
  }
  if (!keeps_notes()) return text;
  text += described(kept.states, false, state_lines_max);
  const std::size_t used = std::min(count_of_lines(text) + 1, note_lines_max - 1);
  const std::string events = described(kept.events, true, note_lines_max - used);
  return events.empty() ? text : text + "What happened, the newest first:\n" + events;
}

void send_notes() {
  static std::atomic<bool> were_sent{false};
  if (!is_connected() || detail::watcher != nullptr || were_sent.exchange(true)) return;
  if (const std::string text = take_notes(); !text.empty()) send(Record("note").add("text", text));
}

}  // namespace testkit
