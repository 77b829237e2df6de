// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2h under the explorer: random sends, receives and selects, on two channels and a clock.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/drawn_selects.hpp>
#include <testkit/explore/held_clock.hpp>

namespace testkit::drawn_selects {

static const Reach reach("2h", {"send", "try_send", "send_until", "recv", "try_recv", "recv_until",
                                "select", "select_biased", "try_select", "select_until"});

// Each new thread makes one call. Whenever all threads sleep, the test checks that none of their
// calls could complete.
class Program {
 public:
  // `is_exact` is false with spurious wakeups or weak memory. A call that does not wait may then
  // miss its partner, so the test does not require it to succeed.
  Program(Dice& dice, bool is_exact) : dice_(dice), is_exact_(is_exact) {
    explore::hold_clock_at(0s);
    for (std::size_t i = 0; i < 2; ++i)
      shared_.links[i].open(i, !dice.one_in(theme_ == Theme::clocks ? 2 : 3));
    shared_.clock.open(dice);
  }

  Kinds kinds() const {
    Kinds kinds = {{"no case is ready", true},
                   {"a partner waits in a plain call", false},
                   {"a partner waits in a select", false},
                   {"the buffer lets it go on", false},
                   {"the other side is gone", false},
                   {"a rival waits", false}};
    const Call& call = calls_.back();
    for (const Case& one : call.cases) {
      kinds[0].second &= !is_ready(call, one);
      if (one.link == nullptr) continue;
      for (const Call& other : calls_) {
        if (&other == &call || other.has_ended) continue;
        kinds[other.is_select() ? 2 : 1].second |= other.has_case(one.link, !one.sends);
        kinds[5].second |= other.has_case(one.link, one.sends);
      }
      kinds[3].second |= one.link->has_buffer && is_ready(call, one);
      kinds[4].second |= one.link->is_gone(!one.sends);
    }
    return kinds;
  }

  void play(std::size_t length) {
    for (std::size_t i = 0; i < length; ++i) {
      const bool is_late = 2 * i > length;
      if (theme_ == Theme::crowd) sends_ = is_late != does_crowd_send_;
      const std::uint64_t kind = dice_.next() % 10;
      if (kind == 0 || (theme_ == Theme::clocks && is_late && kind > 5))
        let_time_pass();
      else if (kind == 1)
        drop_a_side();
      else
        start_call();
      if (theme_ == Theme::crowd ? !is_late : dice_.one_in(2)) settle();
    }
    for (settle(); end_one_wait();) settle();
    for (rt::thread& thread : threads_)
      if (thread.joinable()) thread.join();
  }

 private:
  // With the theme `crowd`, many senders (or many receivers) block first, and then their partners
  // all arrive at once.
  enum class Theme { mixed, crowd, clocks };

  Case draw_case() {
    Link& link = shared_.links[dice_.one_in(theme_ == Theme::crowd ? 6 : 3) ? 1 : 0];
    const bool sends = theme_ == Theme::mixed ? dice_.one_in(2) : sends_;
    if (dice_.one_in(theme_ == Theme::clocks ? 2 : 8) || link.is_gone(sends)) return {};
    return {&link, sends, ++last_message_};
  }

  void start_call() {
    Call& call = calls_.emplace_back(shared_);
    const bool is_select = !dice_.one_in(theme_ == Theme::clocks ? 5 : 2);
    for (auto left = is_select ? 1 + dice_.next() % cases_max : 1; left > 0; --left)
      call.cases.push_back(draw_case());
    call.draw_name(dice_, is_select);
    step(numbered("thread ", threads_.size() + 1) + ": " + call.describe());
    {
      const OutsideArena outside;
      reach.count(call.name, *this);
    }
    const bool is_alone = is_exact_ && is_settled_;
    is_settled_ = false;
    std::optional<std::size_t> first_ready;
    for (std::size_t i = call.cases.size(); i-- > 0;)
      if (is_ready(call, call.cases[i])) first_ready = i;
    threads_.emplace_back([&call] { call.run(); });
    if (!is_alone || !first_ready || theme_ == Theme::crowd || dice_.one_in(3)) return;
    settle();
    check(call.chosen.has_value(),
          call.is_select() ? "select.looks-before-giving-up" : "meet.who-tries",
          "a call does a case that is ready, even if it has no time to wait");
    check(call.name != "select_biased" || call.chosen == first_ready, "select.fair",
          "select_biased takes the first case that is ready");
  }

  bool is_ready(const Call& call, const Case& one) const {
    if (one.link == nullptr) return shared_.clock.is_due();
    if (one.link->is_gone(!one.sends)) return true;
    if (one.link->has_buffer) return one.link->length() == (one.sends ? 0 : 1);
    return std::any_of(calls_.begin(), calls_.end(), [&](const Call& other) {
      return &other != &call && !other.has_ended && other.has_case(one.link, !one.sends);
    });
  }

  // The contract: "The ends must outlive the case", so this drops only an end that no call uses.
  void drop_a_side() {
    Link& link = shared_.links[dice_.one_in(3) ? 1 : 0];
    const bool is_sender = dice_.one_in(2);
    for (const Call& call : calls_)
      if (!call.has_ended && call.has_case(&link, is_sender)) return;
    if (link.is_gone(is_sender)) return;
    for (std::size_t i = 0; i < threads_.size(); ++i)
      if (calls_[i].has_case(&link, is_sender) && threads_[i].joinable()) threads_[i].join();
    step((is_sender ? "drop the sender of " : "drop the receiver of ") + link.name);
    is_settled_ = false;
    link.drop(is_sender);
  }

  void let_time_pass() {
    // First wait until all threads sleep. Advancing the clock wakes all threads, which would hide a
    // lost wakeup.
    settle();
    const auto time = rt::clock::now().time_since_epoch() + 1s;
    step(numbered("let the time pass until second ", static_cast<std::uint64_t>(time / 1s)));
    is_settled_ = false;
    explore::hold_clock_at(time);
  }

  void settle() {
    if (std::exchange(is_settled_, true)) return;
    explore::await_sleep_of_others();
    for (const Link& link : shared_.links) link.check_messages();
    for (const Call& call : calls_) {
      if (call.has_ended) continue;
      check(rt::clock::now() < call.deadline, "select.timed",
            "a try never waits, and a timed call ends at its deadline");
      for (const Case& one : call.cases)
        if (is_ready(call, one))
          check(false, call.describe() + " does not sleep on while it can " + one.describe());
    }
  }

  // Unblocks one waiting call, by acting as its partner or by advancing the clock. Returns false if
  // no call is waiting.
  bool end_one_wait() {
    for (const Call& call : calls_) {
      if (call.has_ended) continue;
      const auto one = std::find_if(call.cases.begin(), call.cases.end(),
                                    [](const Case& each) { return each.link != nullptr; });
      if (one == call.cases.end()) {
        let_time_pass();
        return true;
      }
      Call& partner = calls_.emplace_back(shared_);
      partner.cases.push_back({one->link, !one->sends, ++last_message_});
      partner.name = one->sends ? "recv" : "send";
      step("end a wait: " + partner.describe());
      is_settled_ = false;
      partner.run();
      return true;
    }
    return false;
  }

  Dice& dice_;
  bool is_exact_;
  Theme theme_ = static_cast<Theme>(dice_.next() % 3);
  bool does_crowd_send_ = dice_.one_in(2);
  bool sends_ = does_crowd_send_;  // whether new calls send; unused in the theme `mixed`
  Shared shared_;
  std::deque<Call> calls_;
  std::vector<rt::thread> threads_;
  int last_message_ = 0;
  bool is_settled_ = true;  // nothing has happened since all threads slept
};

TEST_CASE("2h.29 In any mix of selects and plain calls, each waits only while no case is ready",
          "[2h.29]") {
  DrawnPrograms programs{.count = 2400, .length_max = 9, .executions_each = 2};
  programs.memory = explore::Memory::sequential;
  programs.spurious_max = 0;
  const auto exact = [](Dice dice, std::size_t length) { Program(dice, true).play(length); };
  const auto weak = [](Dice dice, std::size_t length) { Program(dice, false).play(length); };
  if (explore_programs(programs, exact))
    explore_programs({.count = 200, .length_max = 7, .executions_each = 4}, weak);
}

}  // namespace testkit::drawn_selects
