// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ServedQuestion: what a node tells of a question that another node, or itself, has asked.
//
// Interface:
//   kind_of(question)          its name for people and metrics: "prewrite", "timestamps"
//   transaction_of(question)   the start timestamp by which all nodes name its transaction; 0: it
//                              is of none
//   epoch_of(question)         the epoch of the region that it is for
//   QuestionWatch              measures a question, and tells when its Task ends, in whatever way:
//                              the asker may have given up, and such questions are the slowest
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/cluster/questions.hpp>

#include <cstdint>
#include <functional>
#include <iterator>
#include <limits>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

namespace patina::cluster {

struct ServedQuestion {
  NodeId from;
  std::string_view kind;
  mvcc::Timestamp transaction;
  Time::duration took{};
  bool is_answered = false;
};

std::string_view kind_of(const Question& question);

mvcc::Timestamp transaction_of(const Question& question);

// The newest epoch there can be, if the question is for no region.
Epoch epoch_of(const Question& question);

class QuestionWatch {
 public:
  using Hear = std::function<void(const ServedQuestion&)>;

  // Without a listener it does nothing.
  QuestionWatch(const Hear& hear, Driver& driver, NodeId from, const Question& question);
  QuestionWatch(const QuestionWatch&) = delete;
  QuestionWatch& operator=(const QuestionWatch&) = delete;
  ~QuestionWatch();
  void answered();

 private:
  const Hear& hear_;
  Driver& driver_;
  ServedQuestion served_;
  Time begun_{};
};

}  // namespace patina::cluster
