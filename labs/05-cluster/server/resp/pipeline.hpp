// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Pipeline: the commands of one connection that have arrived and have no reply yet. Consecutive
// autocommit commands go to the Batcher together, and all others to the Session, one at a time.
//
// Interface:
//   Pipeline pipeline(session, batcher, budget)    a null budget has no limit
//   pipeline.wants_more()       another command could run together with those that are here
//   pipeline.push(words)        appends a command. Empty `words` stand for a command that was too
//                               large to read. REQUIRES: wants_more()
//   pipeline.is_empty()
//   co_await pipeline.step()    runs one or more of the first commands, and returns their replies
//   pipeline.release()          frees the memory reserved for finished commands; call it once the
//                               caller has reserved memory for their replies
//   pipeline.on_served(hear)    registers a callback, which is called after each command
//   pipeline.abandon_by(abandonment, service)
//                               lets `abandonment` give up commands. REQUIRES: the session sends
//                               its requests through `service`
//
// Invariant: a command never takes effect before an earlier command, unless the earlier command's
// outcome is undetermined.
// REQUIRES: no other call during a step. If a step is cancelled, the Pipeline must not be used
// again, only destroyed.
// Thread rule: the executor's thread.
#pragma once

#include <patina/task.hpp>
#include <server/resp/memory_budget.hpp>
#include <server/resp/served.hpp>
#include <server/resp/shared_submission.hpp>

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace patina::resp {

class AbandoningService;
class Batcher;
class Session;

class Pipeline {
 public:
  using Replies = std::vector<std::string>;

  Pipeline(Session& session, Batcher& batcher, std::shared_ptr<MemoryBudget> budget = nullptr);

  void on_served(const std::function<void(const Served&)>& hear) { hear_ = &hear; }
  // The error for a command that is pushed with empty words.
  void set_refusal(std::string sentence) { refusal_ = std::move(sentence); }
  void abandon_by(std::shared_ptr<Abandonment> abandonment, AbandoningService& service);

  [[nodiscard]] bool wants_more() const;
  [[nodiscard]] bool is_empty() const;
  [[nodiscard]] std::size_t size() const;
  void push(Words words);
  Task<Replies> step();
  void release();

 private:
  static constexpr std::size_t command_bytes_max = 64 << 10;  // a larger one runs alone
  static constexpr std::size_t command_keys_max = 256;

  [[nodiscard]] std::size_t batchable_count() const;
  [[nodiscard]] bool is_heard() const { return hear_ != nullptr && *hear_; }
  Replies take_replies(std::size_t count, Time ended);
  Task<Replies> run_alone();
  Task<std::string> run_in_session(Words words);
  Task<std::string> run_unless_abandoned(Words words);
  void tell(Served served, Time begun, Time ended, const std::string& reply) const;
  ParsedCommand pop(const aliases::RefMut<Submission>& queue);

  Session& session_;
  Batcher& batcher_;
  SharedSubmission queue_;
  Reservation share_;
  std::size_t bytes_ = 0;
  // The most commands to submit to the Batcher at once. If a batch ran only some of the submitted
  // commands, this becomes twice the number that ran.
  std::size_t window_;
  const std::function<void(const Served&)>* hear_ = nullptr;
  std::shared_ptr<Abandonment> abandonment_;  // null: no command is given up
  AbandoningService* abandoning_ = nullptr;
  std::string refusal_;
  bool has_read_large_value_ = false;
};

}  // namespace patina::resp
