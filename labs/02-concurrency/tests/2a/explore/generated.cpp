// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2a under the explorer: random sequences of calls in two or three threads.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>

#include <patina/arc.hpp>
#include <patina/rt/cell.hpp>

#include <array>
#include <optional>

using namespace testkit;

constexpr std::size_t users_max = 3;
constexpr int no_page = -1;
constexpr int first_page = 0;  // Only this page is ever shared between threads.

struct CopyFailed {};

// The model: which page each thread owns, and which page its ArcWeak points to. A thread records a
// page after it has acquired it, and clears the record before a call that may release it.
struct Shelf {
  using PageOfEach = std::array<int, users_max>;
  PageOfEach owned{no_page, no_page, no_page};
  PageOfEach watched{no_page, no_page, no_page};
  std::array<bool, users_max> next_copy_fails{};  // indexed by thread
  int made = 0;
  int alive = 0;
  int calls = 0;  // the number of calls in progress
  bool has_thrown = false;
  bool is_joined = false;

  static std::size_t count(const PageOfEach& pages, int page) {
    std::size_t found = 0;
    for (const int each : pages) found += page != no_page && each == page ? 1 : 0;
    return found;
  }
  std::size_t owners(int page) const { return count(owned, page); }
  std::size_t weaks(int page) const { return count(watched, page); }
  // Returns true iff the real reference counts of this page must equal the model's. They need not
  // while other threads may still be changing them.
  bool is_exact(int page) const { return is_joined || page != first_page; }

  int add_page() {
    if (std::exchange(next_copy_fails.at(explore::this_thread_id()), false)) throw CopyFailed{};
    ++alive;
    return made++;
  }
};

struct Page {
  explicit Page(Shelf& its_shelf) : shelf(its_shelf), number(shelf.add_page()) {}
  Page(const Page& other) : Page(other.shelf) { text.set(other.text.get()); }
  Page(Page&& other) noexcept(false) : Page(other.shelf) {
    text.set(other.text.get());
    other.text.set(-1);
  }
  ~Page() {
    text.set(-1);
    --shelf.alive;
  }

  Shelf& shelf;
  const int number;
  patina::rt::cell<int> text{0};
};

// The operations that need an Arc, and so cannot occur in a thread that owns nothing.
static Reach::Pairs calls_without_an_owner() {
  Reach::Pairs pairs;
  for (const char* operation : {"clone", "drop the Arc", "get_mut", "make_mut", "try_unwrap",
                                "let a copy or move throw", "downgrade", "read and count"})
    pairs.emplace_back(operation, "no owner");
  return pairs;
}

static const Reach reach("2a",
                         {"clone", "drop the Arc", "get_mut", "make_mut", "try_unwrap",
                          "let a copy or move throw", "downgrade", "read and count", "upgrade",
                          "copy the ArcWeak", "drop the ArcWeak", "make"},
                         calls_without_an_owner());

// Makes the random calls of one thread. The thread holds one ArcWeak, and at most one Arc.
class PageUser {
 public:
  PageUser(Shelf& shelf, std::size_t index, Dice dice, std::size_t length)
      : shelf_(shelf),
        owned_(shelf.owned[index]),
        watched_(shelf.watched[index]),
        dice_(dice),
        length_(length) {}

  void start_with(const patina::Arc<Page>& page, bool must_own) {
    own_ = page;
    owned_ = first_page;
    if (dice_.one_in(2)) downgrade();
    if (watched_ != no_page && !must_own && dice_.one_in(2)) drop();
  }

  void run() {
    for (std::size_t i = 0; i < length_; ++i) call_one();
  }

  void call_one() {
    using U = PageUser;
    static constexpr std::pair<std::string_view, void (U::*)()> calls[] = {
        {"upgrade", &U::upgrade},
        {"copy the ArcWeak", &U::copy_weak},
        {"drop the ArcWeak", &U::drop_weak},
        {"make", &U::make},
        {"clone", &U::clone},
        {"drop the Arc", &U::drop},
        {"get_mut", &U::get_mut},
        {"make_mut", &U::make_mut},
        {"try_unwrap", &U::try_unwrap},
        {"let a copy or move throw", &U::fail},
        {"downgrade", &U::downgrade},
        {"read and count", &U::look}};
    std::size_t drawn = dice_.next() % std::size(calls);
    if (!own_ && drawn > 3) drawn = 0;
    const auto [name, call] = calls[drawn];
    begin_operation(reach, name, *this);
    ++shelf_.calls;
    (this->*call)();
    --shelf_.calls;
    if (own_) check((*own_)->text.get() >= 0, "arc.shared-life", "an owner finds its value alive");
  }

  // The contract: "How many owners, this one included, and how many ArcWeaks the program held a
  // moment ago."
  void look() {
    if (!own_) return;
    const std::size_t owners = strong_count(*own_);
    const std::size_t weaks = weak_count(*own_);
    const bool is_exact = shelf_.is_exact(owned_);
    check(is_exact ? owners == shelf_.owners(owned_) : owners >= 1 && owners <= 4 * users_max,
          "arc.shared-life", "strong_count is a number of owners that the value had");
    check(is_exact ? weaks == shelf_.weaks(owned_) : weaks <= 4 * users_max, "arc.weak-watches",
          "weak_count is a number of ArcWeaks that the value had");
  }

  Kinds kinds() const {
    const bool is_watched_alive = shelf_.owners(watched_) > 0;
    return {{"no owner", !own_},
            {"sole owner", shelf_.owners(owned_) == 1},
            {"several owners", shelf_.owners(owned_) > 1},
            {"ArcWeak to nothing", watched_ == no_page},
            {"ArcWeak to a dead value", watched_ != no_page && !is_watched_alive},
            {"ArcWeak to a live value", is_watched_alive},
            {"a copy or move has thrown", shelf_.has_thrown},
            {"another thread is in a call", shelf_.calls > 0}};
  }

 private:
  void make() {
    owned_ = no_page;
    own_ = patina::Arc<Page>::make(shelf_);
    owned_ = (*own_)->number;
  }

  void clone() {
    const patina::Arc<Page> second = own_->clone();
    check(ptr_eq(second, *own_), "arc.shared-life", "a clone owns the same value");
    *own_ = second;
  }

  void drop() {
    owned_ = no_page;
    own_.reset();
  }

  // The contract: "... if this is its only owner and there is no ArcWeak that could become an owner
  // meanwhile."
  void get_mut() {
    Page* const page = own_->get_mut();
    const bool is_alone = shelf_.owners(owned_) == 1 && shelf_.weaks(owned_) == 0;
    check(page == nullptr || is_alone, "get_mut refuses while there is another Arc or an ArcWeak");
    check(page != nullptr || !is_alone || !shelf_.is_exact(owned_), "a sole owner may write");
    if (page != nullptr) page->text.set(1);
  }

  // The contract: "The value, to write to, with this Arc as its only owner."
  void make_mut() {
    owned_ = no_page;
    Page& page = own_->make_mut();
    owned_ = page.number;
    check(shelf_.owners(owned_) == 1 && shelf_.weaks(owned_) == 0, "arc.copy-on-write",
          "nobody else owns or watches the value that make_mut returns");
    page.text.set(2);
    check(own_->get_mut() != nullptr, "make_mut leaves a sole owner");
  }

  // The contract: "If this is the only owner, moves the value out ... Otherwise returns nothing."
  void try_unwrap() {
    const int page = std::exchange(owned_, no_page);
    const bool has_value = std::move(*own_).try_unwrap().has_value();
    const bool is_alone = shelf_.owners(page) == 0;
    check(!has_value || is_alone, "try_unwrap refuses while there is another owner");
    check(has_value || !is_alone || !shelf_.is_exact(page), "a sole owner unwraps");
    if (has_value) return own_.reset();
    owned_ = page;
  }

  // The contract: "If the move throws, this Arc owns what it owned, and its ArcWeaks upgrade."
  void fail() {
    const int page = owned_;
    bool& fails = shelf_.next_copy_fails.at(explore::this_thread_id());
    fails = true;
    try {
      const bool unwraps = dice_.one_in(2);
      step(unwraps ? "call try_unwrap" : "call make_mut");
      unwraps ? try_unwrap() : make_mut();
    } catch (const CopyFailed&) {
      shelf_.has_thrown = true;
      owned_ = page;
      check((*own_)->number == page, "arc.copy-on-write", "the Arc owns what it owned");
    }
    fails = false;
  }

  void downgrade() {
    watched_ = no_page;
    weak_ = own_->downgrade();
    watched_ = owned_;
  }

  // The contract: "One more owner of the value, or nothing if it has no owner any more."
  void upgrade() {
    auto found = weak_.upgrade();
    const bool is_owned = shelf_.owners(watched_) > 0;
    if (shelf_.is_exact(watched_) || watched_ == owned_)
      check(found.has_value() == is_owned, "arc.weak-watches",
            "an ArcWeak upgrades if and only if its value has an owner");
    if (!found) return;
    check((*found)->number == watched_, "arc.weak-watches", "an upgrade gives the watched value");
    owned_ = watched_;
    own_ = std::move(found);
  }

  void copy_weak() { weak_ = patina::ArcWeak<Page>(weak_); }

  void drop_weak() {
    watched_ = no_page;
    weak_ = {};
  }

  Shelf& shelf_;
  int& owned_;
  int& watched_;
  Dice dice_;
  std::size_t length_;
  std::optional<patina::Arc<Page>> own_;
  patina::ArcWeak<Page> weak_;
};

static void use_pages(Dice dice, std::size_t length) {
  Shelf shelf;
  std::vector<PageUser> users;
  users.reserve(users_max);
  {
    const auto page = patina::Arc<Page>::make(shelf);
    const std::size_t count = dice.one_in(2) ? users_max : 2;
    for (std::size_t i = 0; i < count; ++i)
      users.emplace_back(shelf, i, Dice(dice.next()), length).start_with(page, i == 0);
  }
  run_together(users);
  shelf.is_joined = true;
  step("all threads have ended; go on with what they hold");
  for (PageUser& user : users) {
    user.look();
    user.call_one();
  }
  int owned = 0;
  for (int page = 0; page < shelf.made; ++page) owned += shelf.owners(page) > 0 ? 1 : 0;
  check(shelf.alive == owned, "arc.shared-life", "a value lives as long as it has an owner");
}

TEST_CASE("2a.31 In any sequence of calls, no owner writes while another reads", "[2a.31]") {
  step("clone, downgrade, upgrade, write and unwrap in several threads");
  explore_programs({.count = 600, .length_max = 6}, use_pages);
}
