// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: measures the coverage of test 5a.32: which inputs the test gives to a Calls object, and in
// which kinds of state (testkit/reach.hpp).
//
// Interface:
//   count_input("tell", model)           an input for the whole node
//   count_input("cancel", model, key)    an input about one call; `key` is the peer and call id
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/calls_model.hpp>
#include <testkit/reach.hpp>

#include <algorithm>
#include <string_view>

namespace testkit::cluster {

struct NodeState {
  const CallsModel& model;

  Kinds kinds() const {
    return {{"no handler for questions", !model.takes_questions},
            {"no handler for messages", !model.takes_messages},
            {"both handlers", model.takes_questions && model.takes_messages},
            {"closed", model.is_closed},
            {"a call has not been polled", !model.unpolled.empty()},
            {"a call waits", !model.asked.empty()},
            {"a question is served", !model.served.empty()},
            {"a peer has sent a malformed frame", model.has_met_garbage}};
  }
};

struct IdState {
  const CallsModel& model;
  CallsModel::Key key;

  Kinds kinds() const {
    const bool is_asked = model.asked.contains(key);
    const bool is_served = model.served.contains(key);
    const auto is_of_another = [&](const auto& each) {
      return each.first.second == key.second && each.first.first != key.first;
    };
    return {{"a new id", !model.used.contains(key) && !model.heard.contains(key)},
            {"its call waits", is_asked},
            {"its call has a reply, but has not run",
             is_asked && model.asked.at(key).outcome != "waiting"},
            {"its call has ended", !is_asked && model.used.contains(key)},
            {"its question is served", is_served},
            {"its question has come, but no task has run", model.just_heard.contains(key)},
            {"its question has ended", !is_served && model.heard.contains(key)},
            {"a call and a question have it", is_asked && is_served},
            {"another node's question has it", std::ranges::any_of(model.served, is_of_another)}};
  }
};

// The Reach's last argument lists the pairs of input and state that cannot occur: each handler is
// set at most once, and no request is served before its handler is set.
inline void count_input(std::string_view input, const CallsModel& model) {
  static const Reach reach("5a node",
                           {"call", "first poll", "drop", "tell", "on_question", "on_message",
                            "close", "close in a handler", "answer", "refusal", "question",
                            "cancel", "message", "malformed frame", "time passes"},
                           {{"on_question", "both handlers"},
                            {"on_question", "a question is served"},
                            {"on_message", "both handlers"}});
  reach.count(input, NodeState{model});
}

// Counts an input that concerns the call `key`. The Reach's last argument lists the pairs that
// cannot occur: a call cannot be dropped before it begins or after it ends.
inline void count_input(std::string_view input, const CallsModel& model, CallsModel::Key key) {
  static const Reach reach("5a ids", {"answer", "refusal", "question", "cancel", "drop", "close"},
                           {{"drop", "a new id"}, {"drop", "its call has ended"}});
  reach.count(input, IdState{model, key});
  count_input(input, model);
}

}  // namespace testkit::cluster
