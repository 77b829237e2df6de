// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs third-party concurrency libraries from Debian's packages under the explorer. A macro selects
// the library, and test_libraries.py has the expected result for each.
#include <testkit/explore/test.hpp>

#include <cassert>
#include <thread>

testkit::explore::Options options;
void body();

// The payload is a struct, because some queues use a special code path for small values.
struct Parcel {
  int number;
  int twice;
};

template <class Push, class Pop>
void pass_two(Push push, Pop pop) {
  std::thread producer([&] {
    for (int i = 1; i <= 2; ++i) push(Parcel{i, 2 * i});
  });
  Parcel parcel{};
  for (int i = 1; i <= 2 && pop(parcel); ++i) assert(parcel.number == i && parcel.twice == 2 * i);
  producer.join();
}

#if defined(CONCURRENT_QUEUE)
#if __has_include(<concurrentqueue/moodycamel/concurrentqueue.h>)
#include <concurrentqueue/moodycamel/concurrentqueue.h>
#else
#include <concurrentqueue/concurrentqueue.h>
#endif
void body() {
  moodycamel::ConcurrentQueue<Parcel> queue(4);
  pass_two([&](Parcel p) { queue.enqueue(p); }, [&](Parcel& p) { return queue.try_dequeue(p); });
}

#elif defined(READER_WRITER_QUEUE)
#include <readerwriterqueue/readerwriterqueue.h>
void body() {
  moodycamel::ReaderWriterQueue<Parcel> queue(2);
  pass_two([&](Parcel p) { queue.enqueue(p); }, [&](Parcel& p) { return queue.try_dequeue(p); });
}

#elif defined(BLOCKING_QUEUE)
#include <readerwriterqueue/readerwriterqueue.h>
void body() {
  moodycamel::BlockingReaderWriterQueue<Parcel> queue(2);
  pass_two([&](Parcel p) { queue.enqueue(p); },
           [&](Parcel& p) { return queue.wait_dequeue(p), true; });
}

#elif defined(ATOMIC_QUEUE)
#include <atomic_queue/atomic_queue.h>
void body() {
  atomic_queue::AtomicQueue2<Parcel, 2, false> queue;
  pass_two([&](Parcel p) { queue.push(p); }, [&](Parcel& p) { return p = queue.pop(), true; });
}

#elif defined(BOOST_SPSC_QUEUE)
#include <boost/lockfree/spsc_queue.hpp>
void body() {
  boost::lockfree::spsc_queue<int> queue(4);
  const int numbers[] = {1, 2, 3};
  int taken[3];
  std::thread producer([&] { queue.push(numbers, 3); });  // copies the array with memmove
  const std::size_t count = queue.pop(taken, 3);
  assert(count == 0 || taken[2] == 3);
  producer.join();
}

#elif defined(BOOST_QUEUE) || defined(BOOST_QUEUE_ACCEPTED)
#include <boost/lockfree/queue.hpp>
void body() {
  boost::lockfree::queue<int> queue(2);
  std::thread first([&] { queue.push(1); });
  std::thread second([&] { queue.push(2); });
  int count = 0;
  int value = 0;
  count += queue.pop(value);
  first.join(), second.join();
  while (queue.pop(value)) ++count;
  assert(count == 2);
}

#elif defined(THREAD_POOL)
#include <thread_pool/thread_pool.hpp>
void body() {
  thread_pool::ThreadPool pool(2);
  const int answer = pool.Submit([](int n) { return 2 * n; }, 21).get();
  assert(answer == 42);
}
#endif

int main() {
#ifdef BOOST_QUEUE_ACCEPTED
  options.accepted_races = {"boost/lockfree/"};
#endif
  testkit::explore::test(options, body);
}
