// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/leader_cases.hpp>

#include <testkit/cluster/drawn_reads.hpp>
#include <testkit/reach.hpp>

#include <optional>
#include <string>
#include <variant>

namespace testkit::cluster {
namespace {

const Reach leader_reach("5j leader", {"confirm", "lose the leadership"});

class DrawnLeader final : public patina::cluster::LeadingReplica {
 public:
  explicit DrawnLeader(Dice& dice) : dice_(dice), committed_(draw_read_base(dice)) {
    proposed_ = committed_;
  }

  void serve(ReadPointFunction read_point, Stage& stage) {
    change_log();
    at_ = draw_read_timestamp(dice_);
    is_leading_ = !dice_.one_in(3);
    log_when_noted_.reset();
    // A read at `newest` arrives with the timestamp 0. It has no snapshot that a commit could
    // change, so it needs only the committed entries, even if the leader does not note it.
    if (dice_.one_in(8)) {
      at_ = Timestamp();
      log_when_noted_ = committed_;
    }
    confirmations_ = 0;
    step("read_point at " + to_string(at_) + "; " + log_words());
    const Reply reply = stage.ended(read_point(*this, at_));
    ++readers_;
    if (confirmations_ == 0)
      return check(false, "reads.fresh", "the leader calls still_leads() for each reader");
    if (!is_leading_) return check_reply_is(reply, why_not(), "reads.fresh");
    const auto* const point = std::get_if<patina::cluster::ReadPoint>(&reply);
    if (point == nullptr)
      return check(false, "reads.fresh", "the reply is a ReadPoint; actual: " + text_of(reply));
    if (!log_when_noted_)
      return check(false, "reads.noted", "the leader calls note_reader(" + to_string(at_) + ")");
    const std::string actual = "; actual: entry " + to_string(point->index);
    check(point->index >= *log_when_noted_, "reads.noted",
          "the reader waits for entry " + to_string(*log_when_noted_) +
              ", which was proposed before the reader was noted" + actual);
    check(point->index <= proposed_, "reads.applied",
          "the reader waits for no entry after " + to_string(proposed_) + actual);
  }

  void note_reader(Timestamp at) override {
    step("your code calls note_reader(" + to_string(at) + ")");
    if (at == at_ && !log_when_noted_) log_when_noted_ = proposed_;
  }
  Index committed() const override { return committed_; }
  Index proposed() const override { return proposed_; }
  Trouble why_not() const override { return why_not_; }

  // A second call for the same read always returns true. So a solution that wrongly retries after
  // `false` replies with a read index, where serve() expects an error.
  Task<bool> still_leads() override {
    const Index before = proposed_;
    const bool was_committed = committed_ == proposed_;
    co_await patina::sleep_for(1ms);
    change_log();
    why_not_ = draw_read_trouble(dice_);
    const bool answer = is_leading_ || confirmations_ > 0;
    ++confirmations_;
    step(std::string("still_leads() waits, and returns ") + (answer ? "true; " : "false; ") +
         (answer ? log_words() : "now why_not() says `" + text_of(Reply(why_not_)) + "`"));
    leader_reach.count(answer ? "confirm" : "lose the leadership",
                       Kinds{{"an empty log", before == Index{}},
                             {"all entries are committed", was_committed},
                             {"entries are not committed", !was_committed},
                             {"entries are proposed during the wait", proposed_ > before},
                             {"a later reader", readers_ > 0}});
    co_return answer;
  }

 private:
  void change_log() {
    proposed_ = proposed_ + (dice_.one_in(10) ? 1000 : dice_.below(3));
    committed_ = proposed_ - dice_.below(proposed_.value() - committed_.value() + 1);
  }
  std::string log_words() const {
    return "proposed() is " + to_string(proposed_) + ", and committed() " + to_string(committed_);
  }

  Dice& dice_;
  Index committed_, proposed_;
  Trouble why_not_;
  int readers_ = 0;
  // The state of the current read:
  Timestamp at_;
  bool is_leading_ = true;
  std::optional<Index> log_when_noted_;
  int confirmations_ = 0;
};

}  // namespace

void check_read_points(ReadPointFunction read_point) { check_readers<DrawnLeader>(read_point); }

}  // namespace testkit::cluster
