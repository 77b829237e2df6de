// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A dangling pointer: the worker still uses the job after it has said that it is done.
#include "../level.hpp"

namespace testkit::scheduler {
namespace {

struct PrintJob {
  condition_variable bell;
  ~PrintJob() { before_delete(this); }
};

struct PrintQueue {
  plain<bool> done = false;
  mutex m;
  PrintJob* job = new PrintJob;

  void thread_a() {
    unique_lock lock(m);
    while (!done) {
      job->bell.wait(lock);
    }
    delete job;
  }
  void thread_b() {
    m.lock();
    done = true;
    m.unlock();
    job->bell.notify_one();
  }

  ValueLabels labels() const {
    return {label("done", done), label("m", m), label_block("job", "PrintJob*", job),
            label("job->bell", job->bell)};
  }
};

struct FixedPrintQueue : PrintQueue {
  void thread_b() {
    m.lock();
    done = true;
    job->bell.notify_one();
    m.unlock();
  }
};

const bool has_dangling_pointer = add_level<PrintQueue, FixedPrintQueue>();

}  // namespace
}  // namespace testkit::scheduler
