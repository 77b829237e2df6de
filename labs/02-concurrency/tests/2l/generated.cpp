// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2l: random polls, reads, writes and events on three sockets. The model calls poll(2) to find out
// what is really ready.
#include <testkit/catch.hpp>
#include <testkit/pauses.hpp>
#include <testkit/polled_task.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/reactor.hpp>

#include <poll.h>

using namespace testkit;

namespace socket_model {

using patina::IoSource;

static const Reach reach("2l", {"readable", "writable", "hung_up", "read", "write", "look",
                                "new source"});

enum Direction : std::size_t { reading, writing, hanging_up };
constexpr Direction directions[] = {reading, writing, hanging_up};
constexpr const char* futures[] = {"readable", "writable", "hung_up"};

struct Wait {
  PolledTask task;
  // True if the IoSource may still report the socket as ready, because the socket was ready at some
  // time since the IoSource last had to clear its cached readiness.
  bool may_seem_ready = false;
  // An edge-triggered event has reported readiness, and the socket has been ready ever since.
  bool is_reported = false;
};

struct Connection {
  patina::FdPair ends;  // `first` belongs to the source, and `second` to the peer
  std::optional<IoSource> source;
  bool is_edge = true;
  Wait waits[3];
  std::size_t bytes_in = 0;  // bytes that the peer has sent; each byte's value is its position
  std::size_t bytes_read = 0;
  std::size_t bytes_out = 0;  // bytes that the source has written and the peer has not read
  bool has_hung_up = false;

  bool is_closed() const { return ends.second.get() < 0; }
  bool is_ready(Direction direction) const {
    constexpr short events[] = {POLLIN | POLLRDHUP, POLLOUT, POLLRDHUP};
    pollfd asked{ends.first.get(), events[direction], 0};
    while (::poll(&asked, 1, 0) < 0) continue;
    return asked.revents != 0;
  }
  void observe() {
    for (const Direction direction : directions) {
      const bool is_ready_now = is_ready(direction);
      waits[direction].may_seem_ready |= is_ready_now;
      waits[direction].is_reported &= is_ready_now;
    }
  }
  Kinds kinds() const {
    const int sleepers = waits[0].task.sleeps() + waits[1].task.sleeps() + waits[2].task.sleeps();
    const bool has_data = bytes_read < bytes_in;
    return {{"by edge, data", is_edge && has_data},
            {"by edge, no data", is_edge && !has_data},
            {"by edge, full", is_edge && !is_ready(writing)},
            {"by edge, hung up", is_edge && has_hung_up && !is_closed()},
            {"by edge, closed", is_edge && is_closed()},
            {"by edge, several tasks wait", is_edge && sleepers > 1},
            {"by level, data", !is_edge && has_data},
            {"by level, no data", !is_edge && !has_data},
            {"by level, full", !is_edge && !is_ready(writing)},
            {"by level, hung up", !is_edge && has_hung_up && !is_closed()},
            {"by level, closed", !is_edge && is_closed()},
            {"by level, several tasks wait", !is_edge && sleepers > 1}};
  }
};

class Model {
 public:
  explicit Model(Dice& dice) : count_(1 + dice.below(3)) {
    for (index_ = 0; index_ < count_; ++index_) make_source(dice, true);
    index_ = 0;
  }

  void ask(Dice& dice) {
    Connection& link = choose(dice);
    const Direction direction = directions[dice.next() % 3];
    const bool has_new_waker = dice.one_in(2);
    announce(futures[direction], waker_words(has_new_waker));
    Wait& wait = link.waits[direction];
    auto future = direction == reading   ? link.source->readable()
                  : direction == writing ? link.source->writable()
                                         : link.source->hung_up();
    if (!wait.task.poll(future, has_new_waker).is_ready()) return note_pending(wait);
    check(wait.may_seem_ready, link.is_edge ? "async.readiness" : "async.level",
          "the future is pending, since a try can't succeed");
    if (!link.is_edge) wait.may_seem_ready = false;  // "the source remembers nothing"
  }

  void read(Dice& dice) {
    Connection& link = choose(dice);
    std::vector<char> room(1 + dice.below(8));
    announce("read", numbered(" at most ", room.size()));
    auto future = link.source->read(room);
    const auto result = transfer(link, reading, future, dice.one_in(2));
    if (!result) return;
    const std::size_t count = result->value_or(0);
    check(count > 0 || (link.has_hung_up && link.bytes_read == link.bytes_in), "async.end-is-told",
          "a read gives the end or an error only after a hang-up, and after all data");
    REQUIRE(count <= std::min(room.size(), link.bytes_in - link.bytes_read));
    for (std::size_t i = 0; i < count; ++i)
      check(room[i] == static_cast<char>(link.bytes_read++), "each byte is read once, in order");
  }

  void write(Dice& dice) {
    Connection& link = choose(dice);
    const std::string bytes(dice.one_in(2) ? 20'000 : 1, 'x');
    announce("write", numbered(" at most ", bytes.size()));
    auto future = link.source->write(bytes);
    const auto result = transfer(link, writing, future, dice.one_in(2));
    if (!result) return;
    check(link.is_closed() ? !result->has_value() : result->value_or(0) > 0,
          "a write gives an error iff the peer is closed, and otherwise writes something");
    link.bytes_out += result->value_or(0);
  }

  void act_as_peer(Dice& dice) {
    Connection& link = choose(dice);
    const std::size_t kind = dice.below(24);
    if (link.is_closed()) return;
    if (kind < 12 && !link.has_hung_up) {
      std::string bytes(1 + dice.below(6), ' ');
      tell(numbered("the peer sends bytes: ", bytes.size()));
      for (char& byte : bytes) byte = static_cast<char>(link.bytes_in++);
      link.bytes_in -= bytes.size() - patina::write_some(link.ends.second.get(), bytes).value_or(0);
    } else if (kind == 20) {
      tell("the peer closes");
      link.has_hung_up = true;
      link.ends.second.close();
    } else if (kind == 21 || kind == 22) {
      tell("the peer stops sending");
      link.has_hung_up = true;
      ::shutdown(link.ends.second.get(), SHUT_WR);
    } else {
      tell("the peer reads everything");
      std::array<char, 4096> room{};
      std::size_t received = 0;
      while (const auto count = patina::read_some(link.ends.second.get(), room)) received += *count;
      check(received == std::exchange(link.bytes_out, 0),
            "a write reports how much it has written");
    }
  }

  // One call of the reactor may fetch only some of the events, so this function makes four calls.
  void look(Dice& dice) {
    const bool interrupts = dice.one_in(8);
    const bool waits = dice.one_in(3);
    step(std::string(interrupts ? "interrupt, wait, and then " : "") +
         (waits ? "wait with a past deadline, four times" : "look four times"));
    if (interrupts) {
      reactor_.interrupt();
      reactor_.wait(std::nullopt);
    }
    for (std::size_t i = 0; i < count_; ++i) reach.count("look", links_[i]);
    for (int i = 0; i < 4; ++i) waits ? reactor_.wait(reactor_.now()) : reactor_.look();
    for (std::size_t i = 0; i < count_; ++i) {
      for (const Direction direction : directions) {
        if (!links_[i].is_ready(direction)) continue;
        links_[i].waits[direction].is_reported = links_[i].is_edge;
        if (links_[i].waits[direction].task.sleeps())
          check(false, "async.pending-wakes",
                numbered("socket ", i) + " is " + futures[direction] +
                    ", so the Waker of the latest poll for that is woken");
      }
    }
    if (dice.one_in(40)) expect_silence();
  }

  void replace_source(Dice& dice) {
    if (!dice.one_in(3)) return;
    reach.count("new source", choose(dice));
    make_source(dice, dice.one_in(2));
  }

  void compare() {
    for (std::size_t i = 0; i < count_; ++i) {
      links_[i].observe();
      for (const Wait& wait : links_[i].waits)
        check(!wait.task.waits() || !wait.task.is_woken() || wait.may_seem_ready,
              "a task is woken when a try in its direction can succeed, and not before");
    }
  }

 private:
  Connection& choose(Dice& dice) { return links_[index_ = dice.below(count_)]; }
  void tell(const std::string& text) const { step(numbered("socket ", index_) + ": " + text); }
  void announce(const char* future, const std::string& more) const {
    tell(std::string("poll ") + future + more);
    reach.count(future, links_[index_]);
  }

  // A new socket reuses the descriptor number of the old one. Its send buffer is small, so that it
  // fills up quickly.
  void make_source(Dice& dice, bool has_new_socket) {
    Connection& link = links_[index_];
    link.is_edge = !dice.one_in(2);
    tell(std::string(has_new_socket ? "a new socket and a new source" : "a new source") +
         (link.is_edge ? ", by edge" : ", by level"));
    link.source.reset();
    if (has_new_socket) {
      link.ends = {};
      link.ends = patina::socket_pair();
      const int size = 4096;
      REQUIRE(::setsockopt(link.ends.first.get(), SOL_SOCKET, SO_SNDBUF, &size, sizeof size) == 0);
      link.bytes_in = link.bytes_read = link.bytes_out = 0;
      link.has_hung_up = false;
    }
    for (Wait& wait : link.waits) wait = {};
    link.source.emplace(reactor_, link.ends.first.get(),
                        link.is_edge ? patina::Trigger::edge : patina::Trigger::level);
    link.observe();
  }

  static void note_pending(const Wait& wait) {
    check(!wait.is_reported, "async.edge-kept",
          "what an edge has reported stays ready, until a try says \"would block\"");
  }

  // Polls a read or a write. Returns nothing if the future is pending.
  template <class Future>
  static std::optional<patina::IoResult> transfer(Connection& link, Direction direction,
                                                  Future& future, bool has_new_waker) {
    Wait& wait = link.waits[direction];
    auto answer = wait.task.poll(future, has_new_waker);
    if (!answer.is_ready()) {
      note_pending(wait);
      wait.may_seem_ready = false;
      return std::nullopt;
    }
    check((*answer).has_value() || !patina::is_would_block((*answer).error()),
          "a transfer never gives the error \"would block\"");
    return std::move(answer).take();
  }

  // The contract: "wait does not return before its deadline unless there is an event or a signal."
  void expect_silence() {
    step("all events are fetched: wait for 1 ms");
    const bool has_waited = despite_signals([&] {
      const auto deadline = reactor_.now() + std::chrono::milliseconds(1);
      reactor_.wait(deadline);
      return reactor_.now() >= deadline;
    });
    check(has_waited, "async.kernel-wait", "without a new event, a wait lasts until its deadline");
  }

  patina::EpollReactor reactor_;
  std::size_t count_;
  std::size_t index_ = 0;  // the socket of the current operation
  Connection links_[3];
};

}  // namespace socket_model

TEST_CASE("2l.17 In any sequence of polls and events, a task is woken iff its try can succeed",
          "[2l.17]") {
  using M = socket_model::Model;
  check_sequences<M>({&M::ask, &M::look, &M::act_as_peer, &M::read, &M::write, &M::replace_source},
                     30'000, Shrink::numbers);
}
