// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2f, last part: the client of <patina/client/callback_lookup.hpp>, written as a Task.
//
// Interface, the same as there:
//   Lookup(executor, reactor, key, done)   asks; after `patience` without an answer asks once more;
//                                          after as long again gives up. An answer to the first
//                                          question still counts after the second question
//   done(Result<std::string, NoAnswer>)    is called once, with the answer or NoAnswer{}
//   ~Lookup()                              cancels the lookup: done is destroyed, and not called
//
// Before you write it, find the bug in the old client. Delete the class below for a moment, put
//   template <class Done>
//   using Lookup = CallbackLookup<Done>;
// in its place, and run the tests. One of them fails: `./grade show` draws the life of the
// callback, and the step in which it was called.
// Thread rule: only the thread of its executor uses it.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/client/callback_lookup.hpp>
#include <patina/client/reactor.hpp>
#include <patina/executor.hpp>
#include <patina/oneshot.hpp>
#include <patina/result.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <string>
#include <utility>

namespace patina {

template <class Done>
class Lookup {
 public:
  Lookup(Executor& executor, Reactor& reactor, std::string key, Done done)
      : running_(executor.spawn(run(reactor, std::move(key), std::move(done)))) {}

 private:
  // This is a static function, so its parameters are copied into the frame. (The captures of a
  // lambda would stay outside: C++ Core Guidelines CP.51.) A oneshot turns the reactor's callback
  // into a future, and a late callback does no harm.
  static Task<> run(Reactor& reactor, std::string key, Done done) {
    static_cast<void>(reactor);
    not_implemented("2f", "ask twice, wait for the answer or the time, and call done");
  }

  JoinHandle<void> running_;
};

}  // namespace patina
