// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A guest's side of the board. Test runs only append their verdicts to the outbox
// (gradebook/outbox.hpp). deliver() sends the outbox to the room from a separate process, so a slow
// network does not delay a test run.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>
#include <grader/gradebook/outbox.hpp>
#include <grader/gradebook/progress.hpp>
#include <grader/report/printable.hpp>
#include <grader/workshop/commands.hpp>
#include <grader/workshop/wire.hpp>

#include <fcntl.h>
#include <strings.h>
#include <sys/file.h>
#include <unistd.h>

#include <fstream>
#include <sstream>
#include <thread>

namespace grader::workshop {
namespace {

namespace fs = std::filesystem;

fs::path membership_file(const fs::path& root) { return outbox_file(root).parent_path() / "room"; }

std::optional<Membership> find_membership(const fs::path& root) {
  Membership membership;
  std::ifstream file(membership_file(root));
  if (!(file >> membership.address >> membership.token)) return std::nullopt;
  file >> membership.code;  // missing in a file from version 0.2.0
  return membership;
}

// Sends a request to the room. The room runs on somebody else's machine, so the text of an error is
// shortened and reduced to one plain line before it is shown.
Json ask_room(const Membership& room, const std::string& path, const Json& body) {
  HttpClient client(room.address);
  const std::optional<HttpResponse> response = client.post(path, room.token, dump(body));
  if (!response)
    throw Refusal(503, say(client.was_turned_away() ? "workshop.no-room" : "workshop.no-route",
                           room.address));
  if (response->status != 200)
    throw Refusal(response->status, one_line(response->body.substr(0, 400)));
  return parse_object(response->body);
}

Json read_outbox(const fs::path& root) {
  Json tests = Json::object();
  std::ifstream file(outbox_file(root));
  for (std::string line; std::getline(file, line);) {
    std::string id, verdict, rule;
    std::istringstream(line) >> id >> verdict >> rule;
    tests[id] = {{"verdict", verdict}, {"rule", rule}};
  }
  return {{"tests", tests}};
}

// Converts to ASCII the full-width digits, letters and punctuation that a Chinese input method
// types, including the Chinese full stop.
std::string in_half_width(const std::string& typed) {
  std::string text;
  for (std::size_t begin = 0, end = 0; begin < typed.size(); begin = end) {
    const char32_t character = next_character(typed, end);
    if (character >= U'！' && character <= U'～')
      text += static_cast<char>(character - U'！' + U'!');
    else
      text += character == U'。' ? "." : typed.substr(begin, end - begin);
  }
  return text;
}

}  // namespace

Membership membership_of(const fs::path& root) {
  const std::optional<Membership> membership = find_membership(root);
  if (!membership) throw UsageError(say("workshop.not-joined"));
  return *membership;
}

int join_room(const Course& course, std::string address, std::string code,
              const std::string& name) {
  address = in_half_width(address);
  code = in_half_width(code);
  if (address.starts_with("http://")) address.erase(0, std::string_view("http://").size());
  address = address.substr(0, address.find_first_of("/ \t\r\n"));
  if (address.find(':') == std::string::npos) address += ":" + std::to_string(room_port);
  const std::optional<Membership> old = find_membership(course.root);
  const bool is_same_room =
      old && (old->address == address || ::strcasecmp(old->code.c_str(), code.c_str()) == 0);
  const Membership asking{address, is_same_room ? old->token : ""};
  const Json answer = ask_room(asking, "/join", {{"code", code}, {"name", name}});
  const Lab* const lab = course.lab(text_in(answer, "lab"));
  fs::create_directories(membership_file(course.root).parent_path());
  fs::permissions(membership_file(course.root).parent_path(), fs::perms::owner_all);
  write_text(membership_file(course.root),
             address + " " + one_line(text_in(answer, "token")) + " " + one_line(code) + "\n");

  // Write a line for each of the workshop's tests now, because test runs later append verdicts only
  // for the tests that the outbox already lists.
  auto done = LearnerProgress(course.root).tests();
  std::erase_if(done, [](const auto& test) { return test.second.code == JudgedCode::other; });
  std::string outbox;
  for (const std::string& id : lab != nullptr ? path_and_bonus(*lab) : std::vector<std::string>())
    outbox += fmt::format("{} {}\n", id, done.contains(id) ? to_string(done.at(id).last) : "-");
  write_text(outbox_file(course.root), outbox);
  fs::remove(refused_file(course.root));
  start_delivery(course.root);
  fmt::print("{}\n", say("workshop.joined", one_line(name), address));
  if (answer.value("has_card", Json()) == true) fmt::print("{}\n", say("workshop.card", address));
  if (!text_in(answer, "course").empty())
    fmt::print("{}\n", say("workshop.course", one_line(text_in(answer, "course"))));
  if (lab == nullptr)
    fmt::print("{}\n", say("workshop.other-lab", one_line(text_in(answer, "lab"))));
  return 0;
}

int leave_room(const fs::path& root) {
  const Membership room = membership_of(root);
  fs::remove_all(outbox_file(root).parent_path());
  try {
    ask_room(room, "/leave", Json::object());
  } catch (const Refusal&) {
    fmt::print("{}\n", say("workshop.left-unheard"));
  }
  fmt::print("{}\n", say("workshop.left"));
  return 0;
}

int raise_hand(const fs::path& root, bool is_up) {
  ask_room(membership_of(root), "/hand", {{"up", is_up ? 1 : 0}});
  fmt::print("{}\n", say(is_up ? "workshop.hand-up" : "workshop.hand-down"));
  return 0;
}

// Only one process delivers at a time. A process that finds the lock taken exits, and relies on the
// lock's holder to send its results. So the holder checks the outbox again after unlocking.
int deliver(const fs::path& root) {
  const int lock = ::open(outbox_file(root).parent_path().c_str(), O_RDONLY | O_CLOEXEC);
  const Clock::time_point end = Clock::now() + std::chrono::hours(3);
  Json sent;
  while (sent != read_outbox(root) && ::flock(lock, LOCK_EX | LOCK_NB) == 0) {
    const std::optional<Membership> room = find_membership(root);
    if (!room || Clock::now() > end) break;
    try {
      Json report = read_outbox(root);
      ask_room(*room, "/report", report);
      sent = std::move(report);
      fs::remove(refused_file(root));
    } catch (const Refusal& refusal) {
      // The guest may have joined again meanwhile, and then has a new token.
      if (refusal.status == 401 &&
          find_membership(root).value_or(Membership{}).token == room->token) {
        write_text(refused_file(root), "");
        break;
      }
      std::this_thread::sleep_for(std::chrono::seconds(1));
    }
    ::flock(lock, LOCK_UN);
  }
  return 0;
}

}  // namespace grader::workshop
