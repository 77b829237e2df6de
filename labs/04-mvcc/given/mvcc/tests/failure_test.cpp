// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests requests on a view whose reads fail, and garbage collectors that run concurrently.
#include <testkit/catch.hpp>

#include <patina/mvcc/store.hpp>
#include <patina/storage/memory_engine.hpp>

#include <memory>
#include <string>
#include <vector>

namespace {

using namespace patina;
using storage::Family;

// A View that finds nothing from its nth read on, like an SQLite view after an error.
class FailingView final : public storage::View {
 public:
  FailingView(const storage::Engine& engine, int nth) : view_(engine.view()), left_(nth) {}

  std::optional<std::string> get(Family family, std::string_view key) const override {
    return --left_ > 0 ? view_->get(family, key) : std::nullopt;
  }
  std::unique_ptr<storage::Cursor> cursor(Family family) const override {
    return std::make_unique<Cursor>(view_->cursor(family), left_);
  }
  std::optional<storage::EngineError> failure() const override {
    return left_ > 0 ? std::nullopt : std::optional(storage::EngineError{"a read failed"});
  }

 private:
  class Cursor final : public storage::Cursor {
   public:
    Cursor(std::unique_ptr<storage::Cursor> rows, int& left)
        : rows_(std::move(rows)), left_(left) {}
    void seek(std::string_view key) override { --left_, rows_->seek(key); }
    void seek_before(std::string_view key) override { --left_, rows_->seek_before(key); }
    void seek_last() override { --left_, rows_->seek_last(); }
    void next() override { --left_, rows_->next(); }
    void previous() override { --left_, rows_->previous(); }
    bool is_valid() const override { return left_ > 0 && rows_->is_valid(); }
    std::string_view key() const override { return rows_->key(); }
    std::string_view value() const override { return rows_->value(); }

   private:
    std::unique_ptr<storage::Cursor> rows_;
    int& left_;
  };

  std::unique_ptr<storage::View> view_;
  mutable int left_;
};

mvcc::Timestamp at(std::uint64_t milliseconds) { return mvcc::make_timestamp(milliseconds); }

mvcc::Prewrite prewrite_at(std::uint64_t start) {
  mvcc::Prewrite request{at(start), "a", {}, 1000, false};
  for (const char* const key : {"a", "b"})
    request.mutations.push_back({mvcc::LockKind::put, key, std::string(1000, 'v')});
  return request;
}

mvcc::Collect collect(mvcc::Collect::Step step, std::uint64_t safepoint) {
  return {step, at(safepoint), "", std::nullopt};
}

TEST_CASE("A request writes and answers nothing if any one of its reads fails") {
  const std::vector<std::string> keys{"a", "b"};
  const std::vector<mvcc::Request> requests{prewrite_at(10),
                                            mvcc::Commit{at(10), at(11), keys},
                                            prewrite_at(20),
                                            mvcc::Commit{at(20), at(21), keys},
                                            mvcc::Get{"b", at(25), {}},
                                            mvcc::Scan{"", std::nullopt, at(25), 256, false, {}},
                                            mvcc::Scan{"", std::nullopt, at(25), 256, true, {}},
                                            prewrite_at(30),
                                            mvcc::Rollback{at(30), keys},
                                            collect(mvcc::Collect::Step::close, 40),
                                            collect(mvcc::Collect::Step::remove, 40)};
  storage::MemoryEngine engine;
  for (const mvcc::Request& request : requests) {
    const mvcc::Done whole = mvcc::execute(*engine.view(), request, {});
    for (int nth = 1;; ++nth) {
      CAPTURE(request.index(), nth);
      const FailingView view(engine, nth);
      const mvcc::Done done = mvcc::execute(view, request, {});
      if (!view.failure()) {
        CHECK(nth > 1);
        CHECK((done.answer == whole.answer));
        break;
      }
      CHECK(done.batch.is_empty());
      CHECK(std::visit([]<class A>(const A& answer) { return answer == A{}; }, done.answer));
    }
    REQUIRE(engine.write(whole.batch));
  }
}

TEST_CASE("Two collectors at once do not move the stored safepoint back") {
  VirtualTime time;
  mvcc::DriverTimeOfDay day(time);
  storage::MemoryEngine engine;
  Executor executor(time);
  InTurn disk;
  mvcc::Store store(executor, engine, disk, day);
  for (const std::uint64_t safepoint : {200, 100})
    executor.spawn(store.call(collect(mvcc::Collect::Step::close, safepoint))).detach();
  for (executor.run_until_stalled(); disk.size() > 0; executor.run_until_stalled()) disk.run_one();
  CHECK(mvcc::safepoint_in(*engine.view()) == at(200));
}

}  // namespace
