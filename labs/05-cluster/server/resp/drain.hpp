// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Drain: lets a node's connections answer the commands that they have begun, before it stops.
//
// Interface:
//   Drain::Member member(drain, is_settled)   registers one connection. `is_settled` says whether
//                                             its socket can be closed safely (line.hpp)
//   member.is_busy = true                     set it while the connection runs commands or writes
//                                             replies
//   co_await member.guard(step)               runs the step, and returns its replies; none if the
//                                             drain has given up waiting for it
//   co_await drain.run()                      waits, for a limited time, for all replies to be sent
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/context.hpp>
#include <patina/task.hpp>

#include <chrono>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <vector>

namespace patina::resp {

class Drain {
 public:
  using Replies = std::vector<std::string>;

  static constexpr std::chrono::seconds time_to_run{3};
  static constexpr std::chrono::seconds time_to_read{11};

  class Member {
   public:
    struct Guarded {
      Poll<Replies> poll(Context& context);

      Member* member;
      Task<Replies> step;
    };

    Member(std::shared_ptr<Drain> drain, std::function<bool()> is_settled);
    Member(const Member&) = delete;
    Member& operator=(const Member&) = delete;
    ~Member();

    Guarded guard(Task<Replies> step) { return {this, std::move(step)}; }

    bool is_busy = false;

   private:
    friend class Drain;
    std::shared_ptr<Drain> drain_;
    std::list<Member*>::iterator place_;
    std::function<bool()> is_settled_;
    Waker waker_;
  };

  Task<void> run();

 private:
  std::list<Member*> members_;
  bool has_given_up_ = false;
};

}  // namespace patina::resp
