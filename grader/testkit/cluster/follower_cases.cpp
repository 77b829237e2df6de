// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/follower_cases.hpp>

#include <patina/codecs/question_codecs.hpp>
#include <patina/mvcc/execute.hpp>
#include <testkit/cluster/drawn_reads.hpp>
#include <testkit/reach.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace testkit::cluster {
namespace {

const Reach follower_reach("5j follower", {"read a Get", "read a Scan"});

AskRegion draw_read_question(Dice& dice) {
  const Timestamp drawn = draw_read_timestamp(dice);
  const Timestamp at = dice.one_in(8) ? patina::mvcc::newest : drawn;
  const std::vector<Timestamp> passes(dice.below(2), drawn + 7);
  const std::string key(dice.below(3), 'k');
  AskRegion asked{patina::cluster::first_region, Epoch{1 + dice.below(2)},
                  patina::mvcc::Get{key, at, passes}, true};
  if (!dice.one_in(2)) return asked;
  patina::mvcc::Scan scan{key, std::nullopt, at, dice.below(3), dice.one_in(2), passes};
  if (dice.one_in(2)) scan.end = key + std::string(dice.below(2), 'z');
  if (dice.one_in(3)) scan.since = at - 1;
  asked.request = std::move(scan);
  return asked;
}

class DrawnFollower final : public patina::cluster::FollowingReplica {
 public:
  explicit DrawnFollower(Dice& dice) : dice_(dice), applied_(draw_read_base(dice)) {}

  void serve(ReadHereFunction read_here, Stage& stage) {
    reader_ = {};
    reader_.question = draw_read_question(dice_);
    reader_.index =
        Index{dice_.one_in(3) ? applied_.value() / 2 : applied_.value() + dice_.size(9)};
    reader_.is_behind = dice_.one_in(4);
    if (dice_.one_in(4)) reader_.of_leader = draw_read_trouble(dice_);
    refuses_ = dice_.one_in(6) ? std::optional(draw_read_trouble(dice_)) : std::nullopt;
    reader_.at_once = refuses_;
    reader_.answer_kind = dice_.below(4);
    step(std::string("read_here of a ") + (is_get() ? "Get" : "Scan") + " at " +
         to_string(timestamp()) + "; " + state_words());
    const Reply reply = stage.ended(read_here(*this, reader_.question));
    follower_reach.count(is_get() ? "read a Get" : "read a Scan", *this);
    judge(reply);
  }

  std::optional<Trouble> refusal(const AskRegion& question) const override {
    check(is_same(question), "reads.refused", "refusal() gets the question as the client sent it");
    if (refuses_) reader_.refusals.push_back(*refuses_);
    return refuses_;
  }

  // Only the first call for each read can fail, here and in has_applied(). So a solution that
  // wrongly retries succeeds the second time and returns rows, where judge() expects an error.
  Task<Result<Index, Trouble>> ask_leader(Timestamp at) override {
    const bool fails = reader_.of_leader && reader_.questions == 0;
    ++reader_.questions;
    co_await patina::sleep_for(1ms);
    reader_.refuses_after_question = change();
    step("ask_leader(" + to_string(at) + ") waits, and returns " +
         (fails ? "`" + text_of(Reply(*reader_.of_leader)) + "`"
                : "entry " + to_string(reader_.index)) +
         "; " + state_words());
    check(at == timestamp(), "reads.noted", "the leader is told the request's timestamp");
    if (fails) co_return patina::unexpected(*reader_.of_leader);
    co_return reader_.index;
  }

  Task<bool> has_applied(Index index) override {
    const bool has_to_wait = applied_ < index;
    const bool fails = has_to_wait && reader_.is_behind && !reader_.has_timed_out;
    if (has_to_wait) co_await patina::sleep_for(1ms);
    if (has_to_wait) reader_.refuses_after_wait = change();
    if (fails) applied_ = std::min(applied_, index - 1);
    if (!fails) applied_ = std::max(applied_, index);
    reader_.has_timed_out = reader_.has_timed_out || fails;
    step("has_applied(" + to_string(index) + ") returns " + (fails ? "false; " : "true; ") +
         state_words());
    check(index <= reader_.index, "reads.applied",
          "the replica waits for no later entry than the leader has named");
    co_return !fails;
  }

  Reply read(const patina::mvcc::Request& request) const override {
    step("your code calls read(); " + state_words());
    AskRegion question = reader_.question;
    question.request = request;
    check(is_same(question), "reads.applied", "read() gets the request as the client sent it");
    reader_.rows = rows_now();
    reader_.applied_at_read = applied_;
    return *reader_.rows;
  }

  Kinds kinds() const {
    const bool was_asked = reader_.questions > 0, has_read = reader_.rows.has_value();
    return {{"refused at once", reader_.at_once.has_value()},
            {"the leader refuses", was_asked && reader_.of_leader},
            {"refused during the question", reader_.refuses_after_question},
            {"refused during the wait for the entry", reader_.refuses_after_wait},
            {"both the leader and the replica refuse", was_asked && reader_.of_leader && refuses_},
            {"behind", reader_.has_timed_out},
            {"behind and refused", reader_.has_timed_out && refuses_},
            {"the leader names entry 0", was_asked && reader_.index == Index{}},
            {"ahead of the leader's entry", has_read && applied_ > reader_.index},
            {"at the leader's entry", has_read && applied_ == reader_.index},
            {"read() fails", has_read && std::holds_alternative<Trouble>(*reader_.rows)}};
  }

 private:
  struct Reader {
    AskRegion question;
    Index index;  // the index that the leader returns
    std::optional<Trouble> at_once, of_leader;
    bool is_behind = false;
    std::size_t answer_kind = 0;
    // What has happened during this read:
    int questions = 0;
    bool refuses_after_question = false, refuses_after_wait = false, has_timed_out = false;
    std::vector<Trouble> refusals;
    std::optional<Reply> rows;
    Index applied_at_read;
  };

  void judge(const Reply& reply) const {
    if (reader_.at_once) {
      check(reader_.questions == 0, "reads.refused", "a refused request costs the leader nothing");
      return check_reply_is(reply, *reader_.at_once, "reads.refused");
    }
    if (reader_.questions == 0)
      return check(false, "reads.noted", "the replica asks its leader for each read");
    // The contract requires that an error (a Trouble) from the leader is passed on as the reply.
    if (reader_.of_leader) return check_reply_is(reply, *reader_.of_leader, "reads.refused");
    const auto* const trouble = std::get_if<Trouble>(&reply);
    const std::vector<Trouble>& refusals = reader_.refusals;
    if (trouble != nullptr && std::count(refusals.begin(), refusals.end(), *trouble) > 0) return;
    if (reader_.has_timed_out)
      return check(trouble != nullptr && trouble->kind == Trouble::Kind::not_ready, "reads.refused",
                   "the reply is `not ready`; actual: `" + text_of(reply) + "`");
    if (refuses_) return check_reply_is(reply, *refuses_, "reads.refused");
    if (!reader_.rows || reader_.applied_at_read < reader_.index)
      return check(false, "reads.applied",
                   "the reply is what read() gives once entry " + to_string(reader_.index) +
                       " is applied; actual: `" + text_of(reply) + "`");
    check_reply_is(reply, *reader_.rows, "reads.applied");
  }

  // Changes the replica at random during a wait: it may apply an entry, and it may get a new reason
  // to refuse the read. Returns true iff it has got such a reason.
  bool change() {
    applied_ = applied_ + dice_.below(2);
    if (!dice_.one_in(5)) return false;
    refuses_ = draw_read_trouble(dice_);
    return true;
  }

  // Returns what a read finds now: rows, no rows, rows that a lock blocks, or a disk error.
  Reply rows_now() const {
    if (reader_.answer_kind == 3) return Trouble{Trouble::Kind::failed, {}, {}, "the disk fails"};
    const std::string value = "entry " + to_string(applied_);
    std::optional<patina::mvcc::Blocker> blocker;
    if (reader_.answer_kind == 2) blocker.emplace();
    patina::mvcc::Get::Answer got;
    patina::mvcc::Scan::Answer scanned;
    if (reader_.answer_kind != 1) got = {value, blocker};
    if (reader_.answer_kind != 1) scanned = {{{"k", value, blocker}}, true};
    return is_get() ? patina::mvcc::Answer(got) : patina::mvcc::Answer(scanned);
  }

  bool is_get() const {
    return std::holds_alternative<patina::mvcc::Get>(reader_.question.request);
  }
  Timestamp timestamp() const { return patina::mvcc::timestamp_of(reader_.question.request); }
  bool is_same(const AskRegion& question) const {
    using patina::cluster::Question;
    return patina::cluster::to_bytes(Question(question)) ==
           patina::cluster::to_bytes(Question(reader_.question));
  }
  std::string state_words() const {
    return "entry " + to_string(applied_) + " is applied" +
           (refuses_ ? ", and refusal() says `" + text_of(Reply(*refuses_)) + "`" : "");
  }

  Dice& dice_;
  Index applied_;
  std::optional<Trouble> refuses_;
  mutable Reader reader_;
};

}  // namespace

void check_follower_reads(ReadHereFunction read_here) { check_readers<DrawnFollower>(read_here); }

}  // namespace testkit::cluster
