// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/shop_customers.hpp>

#include <patina/mvcc/transaction.hpp>

#include <cstdlib>

namespace testkit::oncall {
namespace {

using namespace std::chrono_literals;
using mvcc::Transaction;
using mvcc::TransactionOutcome;

class Customer {
 public:
  Customer(Customers& all, std::uint32_t number, mvcc::Service& service, Telemetry& telemetry)
      : all_(all),
        node_(1 + (number - 1) / customers_per_node),
        name_("c" + std::to_string(number)),
        cart_key_("cart/" + name_),
        cart_(all.carts[name_]),
        service_(service),
        telemetry_(telemetry),
        random_(all.world.stream(name_ + "/" + std::to_string(all.world.now().count()))) {}

  Task<void> next_action() {
    if (all_.traffic.is_read_only) return view_cart();
    if (all_.traffic.is_hot_key_only) return sign_in();
    if (!all_.usage.served.contains(name_)) return edit_cart();
    if (all_.traffic.has_sale && random_.chance(1, 2)) return buy_seat();
    if (random_.chance(1, 4)) return sign_in();
    return random_.chance(1, 3) ? edit_cart() : view_cart();
  }

  std::chrono::milliseconds draw_ms(int low, int high) {
    return std::chrono::milliseconds(random_.between(low, high));
  }

 private:
  void say(const std::string& text) { telemetry_.log(name_ + " " + text); }

  void complain(const std::string& text) {
    if (all_.complaint) return;
    all_.complaint =
        "customer " + name_ + " on n" + std::to_string(node_) + " complains: \"" + text + "\"";
  }

  std::string cart_text(int version) const {
    if (version == 0) return "no cart";
    return "version " + std::to_string(version) + " of " + name_ + "'s cart";
  }

  Task<TransactionOutcome::Kind> write_blindly(std::string_view key, std::string_view value) {
    auto begun = co_await Transaction::begin(service_);
    if (!begun.has_value()) co_return TransactionOutcome::undetermined;
    begun.value().put(std::string(key), std::string(value));
    const TransactionOutcome outcome = co_await begun.value().commit();
    co_return outcome.kind;
  }

  Task<void> sign_in() {
    const auto outcome = co_await write_blindly("last-visitor", name_);
    ++all_.usage.hot_writes;
    if (outcome != TransactionOutcome::committed) ++all_.usage.hot_conflicts;
  }

  // Views the cart before editing it, which checks that the last saved version is still there.
  // Otherwise the edit would overwrite the cart, and a lost version could go unnoticed.
  Task<void> edit_cart() {
    const int views = views_;
    co_await view_cart();
    if (views_ == views) co_return;
    const std::string text = cart_text(++cart_.sent);
    const auto outcome = co_await write_blindly(cart_key_, text);
    if (outcome != TransactionOutcome::committed) co_return;
    cart_.saved = cart_.sent;
    all_.usage.served.insert(name_);
    telemetry_.count("shop_carts_saved");
    say("has saved " + text);
  }

  Task<void> view_cart() {
    auto begun = co_await Transaction::begin(service_);
    if (!begun.has_value()) co_return;
    const std::chrono::milliseconds patience = all_.traffic.is_impatient ? draw_ms(40, 200) : 1h;
    const sim::Time asked = all_.world.now();
    auto loading = begun.value().get(cart_key_);
    const auto page = co_await patina::timeout(patience, loading);
    const bool has_loaded = page.has_value() && page.value().has_value();
    ++all_.usage.reads;
    if (!has_loaded || all_.world.now() - asked > 250ms) ++all_.usage.slow_reads;
    telemetry_.count(has_loaded ? "shop_pages_shown" : "shop_pages_abandoned");
    if (!has_loaded) co_return say("leaves the page");
    // Read the cart a second time, as a web page does that shows it in its header and its body.
    const auto body = co_await begun.value().get(cart_key_);
    if (!body.has_value()) co_return;
    ++views_;
    const std::string seen = body.value().value_or(cart_text(0));
    say("sees " + seen);
    for (int version = cart_.saved; version <= cart_.sent; ++version)
      if (seen == cart_text(version)) co_return;
    complain("I saved version " + std::to_string(cart_.saved) + " of my cart, and the page shows " +
             seen + ".");
  }

  Task<void> buy_seat() {
    auto begun = co_await Transaction::begin(service_);
    if (!begun.has_value()) co_return;
    const std::string key = "seats";
    const auto sold = co_await begun.value().get(key);
    if (!sold.has_value()) co_return;
    const int seat = std::atoi(sold.value().value_or("0").c_str()) + 1;
    const std::string ticket = "seat " + std::to_string(seat);
    say("is offered " + ticket);
    if (random_.chance(1, 12)) co_await patina::sleep_for(draw_ms(500, 2000));
    begun.value().put(key, std::to_string(seat));
    const TransactionOutcome outcome = co_await begun.value().commit();
    if (outcome.kind != TransactionOutcome::committed) co_return say("gets no ticket");
    telemetry_.count("shop_seats_sold");
    say("has bought " + ticket);
    const auto [sale, is_first] = all_.buyers.try_emplace(seat, name_);
    if (!is_first)
      complain("I paid for " + ticket + ", but " + sale->second + " has a ticket for it.");
  }

  Customers& all_;
  const sim::ActorId node_;
  const std::string name_;
  const std::string cart_key_;
  Customers::Cart& cart_;
  mvcc::Service& service_;
  Telemetry& telemetry_;
  patina::base::Random random_;
  int views_ = 0;
};

}  // namespace

Task<void> go_shopping(Customers& all, std::uint32_t number, mvcc::Service& service,
                       Telemetry& telemetry) {
  Customer customer(all, number, service, telemetry);
  for (;;) {
    co_await customer.next_action();
    co_await patina::sleep_for(customer.draw_ms(1, all.traffic.is_hot_key_only ? 120 : 40));
  }
}

}  // namespace testkit::oncall
