// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "channel_offload.hpp"

#include <aliases/arc.hpp>
#include <aliases/box.hpp>
#include <aliases/channel.hpp>
#include <aliases/mutex.hpp>
#include <patina/base/assert.hpp>
#include <patina/send.hpp>

#include <functional>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

namespace patina::app {

struct OffloadJob {
  std::function<void()> work, then;

  // The compiler cannot check what a std::function has captured, so Send is declared by hand. This
  // is safe because the worker thread only calls `work`, which by Offload's contract shares no data
  // with the event loop while it runs. The job is in a Box, so the worker never moves or destroys a
  // captured object.
  PATINA_UNSAFE_SEND(OffloadJob, true);
};

struct OffloadState {
  std::vector<aliases::Box<OffloadJob>> finished;
  Waker waker;  // wakes the task that calls `then` of the finished jobs
  bool is_closing = false;

  PATINA_DERIVE_SEND(OffloadState, finished, waker, is_closing);
};

namespace {

using BoxedJob = aliases::Box<OffloadJob>;
using SharedState = aliases::Arc<aliases::Mutex<OffloadState>>;

// The worker thread's main function. It returns once the sender is gone and the channel is empty.
void run_jobs(const aliases::Receiver<BoxedJob>& jobs, const SharedState& shared) {
  while (auto received = jobs.recv()) {
    BoxedJob& job = received.value();
    if (!shared->with([](const OffloadState& state) { return state.is_closing; })) job->work();
    const Waker waker = shared->with([&job](OffloadState& state) {
      state.finished.push_back(std::move(job));
      return state.waker.clone();
    });
    waker.wake();
  }
}

std::vector<BoxedJob> take_finished(const SharedState& shared) {
  return shared->with([](OffloadState& state) { return std::exchange(state.finished, {}); });
}

void complete_jobs(const SharedState& shared) {
  for (const BoxedJob& job : take_finished(shared)) job->then();
}

// A future that completes the finished jobs whenever it is polled, and is never ready. It stores
// its waker before it looks for jobs, so that a job that finishes in between still wakes it.
struct Completions {
  SharedState shared;

  Poll<void> poll(Context& context) const {
    shared->with([&context](OffloadState& state) { state.waker = context.waker().clone(); });
    complete_jobs(shared);
    return Pending{};
  }
};

class ChannelOffload final : public Offload {
 public:
  ChannelOffload(Executor& executor, aliases::Channel<BoxedJob> channel)
      : jobs_(std::move(channel.sender)), completions_(executor.spawn(Completions{shared_})) {
    require_send(run_jobs, channel.receiver, shared_);
    thread_ = std::thread(run_jobs, std::move(channel.receiver), shared_);
  }
  ChannelOffload(const ChannelOffload&) = delete;
  ChannelOffload& operator=(const ChannelOffload&) = delete;

  ~ChannelOffload() override {
    shared_->with([](OffloadState& state) {
      state.is_closing = true;
      state.waker = {};
    });
    jobs_.reset();
    thread_.join();
    take_finished(shared_);
  }

  void start(std::function<void()> work, std::function<void()> then) override {
    const bool is_sent =
        jobs_ && jobs_->send(BoxedJob::make(OffloadJob{std::move(work), std::move(then)}));
    PATINA_ASSERT(is_sent, "an Offload's thread receives for as long as the Offload lives");
  }

  void look() override { complete_jobs(shared_); }

 private:
  SharedState shared_ = SharedState::make();
  std::optional<aliases::Sender<BoxedJob>> jobs_;
  JoinHandle<void> completions_;
  std::thread thread_;
};

}  // namespace

std::unique_ptr<Offload> channel_offload(Executor& executor) {
  return std::make_unique<ChannelOffload>(executor, aliases::locked_channel<BoxedJob>());
}

}  // namespace patina::app
