// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "links.hpp"

#include <asio/buffer.hpp>
#include <asio/executor_work_guard.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <asio/write.hpp>

#include <array>
#include <cstddef>

namespace patina::chaos {

using asio::ip::tcp;

namespace {
tcp::endpoint at(std::uint16_t port) { return {asio::ip::address_v4::loopback(), port}; }
}  // namespace

// One connection, and what it carries in both directions.
class Pipe : public std::enable_shared_from_this<Pipe> {
 public:
  Pipe(tcp::socket caller, Door& door, const std::atomic<int>& delay_ms)
      : door_(door),
        delay_ms_(delay_ms),
        caller_(std::move(caller)),
        called_(caller_.get_executor()),
        there_{caller_, called_, asio::steady_timer(caller_.get_executor())},
        back_{called_, caller_, asio::steady_timer(caller_.get_executor())} {}

  void begin() {
    if (door_.is_cut) return;  // silent until repair()
    called_.async_connect(at(door_.to), [self = shared_from_this()](asio::error_code error) {
      if (error) return self->end();
      self->carry(self->there_);
      self->carry(self->back_);
    });
  }

  void end() {
    asio::error_code ignored;
    caller_.close(ignored);
    called_.close(ignored);
    there_.timer.cancel();
    back_.timer.cancel();
    door_.pipes.erase(shared_from_this());
  }

 private:
  struct Way {
    tcp::socket& from;
    tcp::socket& to;
    asio::steady_timer timer;
    std::array<char, 64 << 10> room{};
  };

  void carry(Way& way) {
    way.from.async_read_some(asio::buffer(way.room), [self = shared_from_this(), &way](
                                                         asio::error_code error, std::size_t size) {
      if (error) return self->end();
      if (self->door_.is_cut) return;  // these bytes are lost, so nothing may follow them
      way.timer.expires_after(std::chrono::milliseconds(self->delay_ms_));
      way.timer.async_wait([self, &way, size](asio::error_code stopped) {
        if (!stopped) self->pass_on(way, size);
      });
    });
  }

  void pass_on(Way& way, std::size_t size) {
    asio::async_write(way.to, asio::buffer(way.room, size),
                      [self = shared_from_this(), &way](asio::error_code error, std::size_t) {
                        if (error) return self->end();
                        self->carry(way);
                      });
  }

  Door& door_;
  const std::atomic<int>& delay_ms_;
  tcp::socket caller_;
  tcp::socket called_;
  Way there_;
  Way back_;
};

Door::Door(asio::io_context& io, std::uint16_t leads_to) : acceptor(io, at(0)), to(leads_to) {}

Links::Links()
    : thread_([this] {
        const auto work = asio::make_work_guard(io_);
        io_.run();
      }) {}

std::uint16_t Links::open(int from, int to, std::uint16_t port) {
  auto opened = std::make_unique<Door>(io_, port);
  const std::uint16_t entrance = opened->acceptor.local_endpoint().port();
  asio::post(io_, [this, from, to, door = std::move(opened)]() mutable {
    accept(*door);
    doors_[{from, to}] = std::move(door);
  });
  return entrance;
}

Links::~Links() {
  io_.stop();
  thread_.join();
}

void Links::accept(Door& door) {
  door.acceptor.async_accept([this, &door](asio::error_code error, tcp::socket caller) {
    if (!error) {
      asio::error_code ignored;
      caller.set_option(tcp::no_delay(true), ignored);
      const auto pipe = std::make_shared<Pipe>(std::move(caller), door, delay_ms_);
      door.pipes.insert(pipe);
      pipe->begin();
    }
    accept(door);
  });
}

void Links::cut(int from, int to) {
  asio::post(io_, [this, from, to] {
    doors_.at({doors_.contains({from, to}) ? from : anyone, to})->is_cut = true;
  });
}

void Links::repair() {
  delay_ms_ = 0;
  asio::post(io_, [this] {
    for (const auto& [way, door] : doors_) {
      if (!std::exchange(door->is_cut, false)) continue;
      const auto pipes = door->pipes;
      for (const auto& pipe : pipes) pipe->end();
    }
  });
}

}  // namespace patina::chaos
