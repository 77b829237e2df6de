// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands of the program `workshop`, which ./grade starts. Each returns its exit code.
//
//   host_room                  host.cpp: ./grade room
//   export_evening             talk_export.cpp: ./grade room --export
//   join_room, leave_room,     guest.cpp: a guest joins or leaves a room, asks for help, and
//   raise_hand, deliver        sends test results to the room
//   run_guest_node             guest_node.cpp: ./grade join --node
//   take_home                  take_home.cpp: ./grade take-home
//   serve_live                 live.cpp: ./grade play 03 live
// Thread rule: the main thread.
#pragma once

#include <grader/course/manifest.hpp>

#include <cstdint>
#include <filesystem>
#include <string>

namespace grader::workshop {

inline constexpr int room_port = 7400;
inline constexpr int live_port = 7300;

struct RoomOptions {
  std::string lab;  // if empty, the lab of the last room; 03 if there was none
  // The node program that runs the extra nodes of a cluster with too few guests. If this is empty,
  // the reference solution is used, if it is available.
  std::string program;
  std::string course_address;  // the URL for git clone; if empty, the URL of the last room
  std::string listen = "0.0.0.0";
  int port = room_port;
  int tick_ms = 300;
  bool is_new = false;
  std::string export_folder;   // where export_evening writes
  std::string export_address;  // where the host will publish that folder; may be empty
};
int host_room(const Course& course, const RoomOptions& options);
int export_evening(const Course& course, const RoomOptions& options);

// The room that a guest has joined, as it is stored in the guest's course folder.
struct Membership {
  std::string address, token;
  std::string code = {};  // identifies the room when its address changes
};
// Throws a UsageError if the folder has not joined a room.
Membership membership_of(const std::filesystem::path& root);

int join_room(const Course& course, std::string address, std::string code, const std::string& name);
int leave_room(const std::filesystem::path& root);
int raise_hand(const std::filesystem::path& root, bool is_up);
int deliver(const std::filesystem::path& root);
int run_guest_node(const Course& course, std::string program);
int take_home(const Course& course, const std::filesystem::path& clone, bool may_replace);

struct LiveOptions {
  std::string program;
  // The nodes use the Raft features up to this task, one of 3a to 3e. If it is empty, they use the
  // features up to the last of these tasks that runs without reaching a stub.
  std::string task;
  std::uint64_t seed = 1;
  int port = live_port;
  std::string open, replay;  // paths of capsules (recorded runs)
};
int serve_live(const Course& course, LiveOptions options);

}  // namespace grader::workshop
