// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1f: a class says what it is by naming its members, and a function shows that it hides nothing.
#include <testkit/catch.hpp>

#include <patina/base/forward.hpp>
#include <patina/send.hpp>

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

using namespace patina;
using testkit::step;

struct Account {
  std::string name;
  long balance;
  PATINA_DERIVE_SEND(Account, name, balance);
};

class Counter {
 public:
  void add() { ++count_; }

 private:
  std::atomic<long> count_{0};
  PATINA_DERIVE_SYNC(Counter, count_);
};

TEST_CASE("1f.08 A class opts in by naming its members, separately to Send and to Sync",
          "[1f.08]") {
  step("ask about a class that opted in to Send, and one that opted in to Sync");
  CHECK(Send<Account>);
  CHECK_FALSE(Sync<Account>);
  CHECK(Sync<Counter>);
  CHECK_FALSE(Send<Counter>);
  step("ask about an owner of the class, and a pointer to it");
  CHECK(Send<std::unique_ptr<Account>>);
  CHECK_FALSE(Send<Account*>);
  const Account aggregate{"a", 7};
  CHECK(aggregate.balance == 7);
}

template <class Key, class Value>
class Entry {
  Key key_;
  Value value_;
  PATINA_DERIVE_SEND_IF(Entry, key_, value_);
  PATINA_DERIVE_SYNC_IF(Entry, key_, value_);
};

TEST_CASE("1f.09 A class template opts in for those arguments whose members allow it", "[1f.09]") {
  step("ask about an Entry whose members are Send and Sync");
  CHECK(Send<Entry<int, std::string>>);
  CHECK(Sync<Entry<int, std::string>>);
  step("ask about an Entry with a member that is only Send, or neither");
  CHECK(Send<Entry<int, Account>>);
  CHECK_FALSE(Sync<Entry<int, Account>>);
  CHECK_FALSE(Send<Entry<int, std::string_view>>);
  CHECK_FALSE(Send<Entry<Entry<int, int*>, int>>);
}

struct Audited : Account {
  std::shared_ptr<int> log;
};

TEST_CASE("1f.10 A class that derives from one that opted in has not opted in itself", "[1f.10]") {
  step("ask about a class that opted in, and about a class derived from it");
  CHECK(Send<Account>);
  CHECK_FALSE(Send<Audited>);
  CHECK_FALSE(Send<std::unique_ptr<Audited>>);
}

static int twice(int n) { return 2 * n; }

TEST_CASE("1f.12 A function is captureless if it hides no data: no captures, no members",
          "[1f.12]") {
  int number = 7;
  const auto captures_nothing = [](int n) { return n; };
  const auto captures_a_copy = [number] { return number; };
  const auto captures_a_reference = [&number] { return number; };
  step("ask about a closure without captures, an empty function object and a function");
  CHECK(Captureless<decltype(captures_nothing)>);
  CHECK(Captureless<std::plus<>>);
  CHECK(Captureless<decltype(&twice)>);
  step("ask about closures with captures, and a std::function");
  CHECK_FALSE(Captureless<decltype(captures_a_copy)>);
  CHECK_FALSE(Captureless<decltype(captures_a_reference)>);
  CHECK_FALSE(Captureless<std::function<void()>>);
  CHECK(captures_a_copy() == captures_a_reference());
}

TEST_CASE("1f.13 require_send accepts a captureless function, and arguments that are Send",
          "[1f.13]") {
  step("call require_send with closures and a function, and arguments that are Send");
  int number = 7;
  require_send([](int n, std::string text) { return text.size() + static_cast<unsigned>(n); },
               number, std::string("text"));
  require_send(twice, 4);
  require_send([](std::unique_ptr<Account> account) { return account->balance; },
               std::make_unique<Account>());
  assert_send<Account>();
  assert_sync<Counter>();
  CHECK(number == 7);
}

template <class T>
class Shared {
  T* value_ = nullptr;
  PATINA_UNSAFE_SEND(Shared, Send<T>&& Sync<T>);
  PATINA_UNSAFE_SYNC(Shared, Send<T>&& Sync<T>);
};
struct Raw {
  int* value = nullptr;
  PATINA_UNSAFE_SEND(Raw, true);
};
template <class T>
class Owning {
  T* value_ = nullptr;
  PATINA_UNSAFE_SEND(Owning, Send<T>);
};
struct Link {
  Owning<Link> next;
  long* value;
  PATINA_UNSAFE_SEND(Link, true);
};

TEST_CASE("1f.22 An author's promise makes a class Send or Sync only where its condition is true",
          "[1f.22]") {
  step("ask about a class whose author vouches for Send alone");
  CHECK(Send<Raw>);
  CHECK_FALSE(Sync<Raw>);
  CHECK(Send<Entry<int, Raw>>);
  step("ask about a class template whose condition is true, or false");
  CHECK(Send<Shared<std::string>>);
  CHECK(Sync<Shared<std::string>>);
  CHECK_FALSE(Send<Shared<Account>>);
  CHECK_FALSE(Sync<Shared<Cell<int>>>);
  step("ask about a condition that names a class which was completed later");
  CHECK(Send<Owning<Link>>);
}
