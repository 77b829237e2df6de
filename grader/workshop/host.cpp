// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Serves a room on two ports. Guests connect to the first, with the join code or their token. The
// second listens on loopback, and serves the host's controls.
//
// In a container, the container engine publishes both ports (cmake/container_arguments.sh). The
// controls then cannot listen on loopback, so they require a key. Also, all guests may then appear
// to come from a single address, that of the engine.
#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/workshop.hpp>
#include <grader/gradebook/progress.hpp>
#include <grader/workshop/addresses.hpp>
#include <grader/workshop/board.hpp>
#include <grader/workshop/commands.hpp>
#include <grader/workshop/finale.hpp>
#include <grader/workshop/page_sender.hpp>
#include <grader/workshop/room_pages.hpp>
#include <grader/workshop/room_setup.hpp>

#include <cctype>
#include <cstdio>

namespace grader::workshop {
namespace {

// Guests behind a NAT share one IP address. So the server's limits for each address are multiplied
// by this factor, which allows enough connections for a hundred nodes.
constexpr int sharers_behind_nat = 4;

class Room {
 public:
  Room(const Course& course, const Lab& lab, Roster& roster, FinaleOptions finale)
      : pages_(course, lab),
        sender_(course.root / room_folder),
        has_card_(has_talk(course, lab)),
        roster_(roster),
        board_(course, lab),
        finale_(roster, finale) {}

  void on_guest(const HttpRequest& request, const Respond& respond) {
    if (request.method == "GET" || request.path == "/board") return respond(for_browser(request));
    const Json body = parse_object(request.body);
    const InEnglish sent;  // answers are in English; each guest's program translates them
    if (request.path == "/join") return respond({200, dump(join(request, body))});
    Guest* const guest = guest_of(request);
    if (guest == nullptr) throw Refusal(401, say("workshop.unknown-token"));
    if (!guest->requests.take()) throw Refusal(429, say("workshop.http-too-fast"));
    if (request.path == "/node") return finale_.poll(*guest, body, respond);
    if (request.path == "/leave") {
      roster_.remove(guest->id);
    } else if (request.path == "/hand") {
      set_hand(*guest, number_in(body, "up", 0, 1) == 1);
    } else if (request.path == "/report") {
      Guest changed = *guest;
      if (board_.take(body, changed)) roster_.save(changed);
      *guest = changed;
    } else {
      throw Refusal(404, say("workshop.http-unknown"));
    }
    respond({200, "{}"});
  }

  void on_host(const HttpRequest& request, const Respond& respond) {
    require_own_page(request);
    if (request.method == "GET") return respond(page(request, false));
    const Json body = parse_object(request.body);
    if (!host_key.empty() && !is_same_secret(host_key, request.header("x-host-key")))
      throw Refusal(401, say("workshop.wrong-key"));
    if (request.path != "/board") control(request.path, body);
    Json all = view();
    all["host"] = {{"code", roster_.setting("code")}, {"addresses", addresses_}};
    respond({200, dump(all)});
  }

  void open_at(const std::vector<std::string>& addresses) {
    addresses_ = addresses;
    pages_.open_at(addresses.front());
  }
  void advance() { finale_.advance(); }
  [[nodiscard]] bool has_game() const { return pages_.has_game(); }
  [[nodiscard]] bool has_qr_codes() const { return pages_.has_qr_codes(); }

  std::string host_key;  // if empty, the controls require no key
  int sharers = 1;       // multiplies the rate limits of one address

 private:
  struct Caller {
    TokenBucket wrong_codes, joins;
  };

  struct CachedView {
    std::string text;
    Clock::time_point made;
  };

  HttpResponse page(const HttpRequest& request, bool is_chinese) {
    return sender_.prepared(request, pages_.get(request, is_chinese));
  }

  // A guest's browser that prefers Chinese gets everything in Chinese, also in an English room.
  HttpResponse for_browser(const HttpRequest& request) {
    const bool is_chinese =
        request.header("accept-language").starts_with("zh") && catalogue_language() != "zh";
    try {
      if (request.method == "GET") return page(request, is_chinese);
      require_code(request, parse_object(request.body));
      return {200, cached_view(is_chinese)};
    } catch (const Refusal& refusal) {
      if (!is_chinese) throw;
      throw Refusal(refusal.status, pages_.chinese().of(refusal.what()));
    }
  }

  Caller& caller_of(const HttpRequest& request) {
    const Caller fresh{{sharers / 12.0, 5.0 * sharers}, {1.0 * sharers, 2.0 * Roster::guests_max}};
    return callers_.try_emplace(request.peer, fresh).first->second;
  }

  Guest* guest_of(const HttpRequest& request) {
    const std::string header = request.header("authorization");
    return header.starts_with("Bearer ") ? roster_.by_token(header.substr(7)) : nullptr;
  }

  void require_code(const HttpRequest& request, const Json& body) {
    if (callers_.size() > 65536) callers_.clear();
    TokenBucket& tries = caller_of(request).wrong_codes;
    if (tries.is_empty()) throw Refusal(429, say("workshop.too-many-codes"));
    std::string code = text_in(body, "code");
    for (char& c : code) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    if (is_same_secret(roster_.setting("code"), code)) return;
    tries.take();
    throw Refusal(403, say("workshop.wrong-code"));
  }

  // A guest who joins again from the same folder keeps their place on the board.
  Json join(const HttpRequest& request, const Json& body) {
    require_code(request, body);
    if (!caller_of(request).joins.take()) throw Refusal(429, say("workshop.http-too-fast"));
    Guest* const known = guest_of(request);
    if (known != nullptr) roster_.rename(*known, text_in(body, "name"));
    const Guest& guest = known != nullptr ? *known : roster_.join(text_in(body, "name"));
    return {{"token", guest.token},
            {"lab", roster_.setting("lab")},
            {"has_card", has_card_},
            {"course", roster_.setting("course")}};
  }

  void set_hand(Guest& guest, bool is_up) {
    if (is_up == (guest.hand_at_s != 0)) return;
    guest.hand_at_s = is_up ? seconds_now() : 0;
    roster_.save(guest);
  }

  void control(const std::string& path, const Json& body) {
    if (path == "/clock") return roster_.set("began_s", std::to_string(seconds_now()));
    if (path == "/deal") return finale_.deal();
    if (path == "/cut") return finale_.cut();
    if (path == "/heal") return finale_.heal();
    if (path == "/stop" || path == "/restart") return finale_.hold(body, path == "/stop");
    if (path == "/show") return finale_.show();
    if (path == "/end") return finale_.end();
    if (path == "/dismiss") return finale_.dismiss();
    if (path != "/lower" && path != "/remove") throw Refusal(404, say("workshop.http-unknown"));
    Guest* const guest = roster_.by_id(number_in(body, "id", 1, INT64_MAX));
    if (guest != nullptr && path == "/lower") set_hand(*guest, false);
    if (guest != nullptr && path == "/remove") roster_.remove(guest->id);
  }

  [[nodiscard]] Json view() const {
    Json all = board_.view(roster_);
    all["finale"] = finale_.view();
    all["course"] = roster_.setting("course");
    all["has_game"] = has_game();
    all["has_scheduler"] = pages_.has_scheduler();
    all["has_qr_codes"] = has_qr_codes();
    return all;
  }

  // The view is cached for 100 ms, because every phone in the room may poll for it.
  const std::string& cached_view(bool is_chinese) {
    CachedView& cached = is_chinese ? chinese_view_ : view_;
    if (Clock::now() - cached.made > std::chrono::milliseconds(100))
      cached = {dump(is_chinese ? translated_board(view(), pages_.chinese()) : view()),
                Clock::now()};
    return cached.text;
  }

  RoomPages pages_;
  PageSender sender_;
  std::vector<std::string> addresses_;
  bool has_card_;
  Roster& roster_;
  Board board_;
  Finale finale_;
  std::map<std::string, Caller> callers_;
  CachedView view_, chinese_view_;
};

}  // namespace

int host_room(const Course& course, const RoomOptions& options) {
  if (!options.course_address.empty()) require_course_address(options.course_address);
  const std::filesystem::path folder = open_room_folder(course, options.is_new);
  Roster roster(folder / "state.sqlite3");
  keep_language(course, roster);
  std::string id = options.lab.empty() ? roster.setting("lab") : options.lab;
  const Lab* const lab = course.lab(id.empty() ? "03" : id);
  if (lab == nullptr) throw UsageError(say("workshop.no-lab", id));
  if (roster.setting("lab") != lab->id) begin_lab(roster, lab->id);
  if (!options.course_address.empty()) roster.set("course", options.course_address);
  FinaleOptions finale{options.program, folder, std::chrono::milliseconds(options.tick_ms)};
  if (finale.reference.empty() && lab->id == "03" && has_solutions(course, *lab)) {
    fmt::print("{}\n", say("workshop.building-reference"));
    std::fflush(stdout);
    finale.reference = built_app(course.root, "room-node", "solutions");
  }
  if (lab->id == "02") export_scheduler(course);

  HttpServer server;  // must outlive the pending requests that `room` holds
  Room room(course, *lab, roster, finale);
  const bool is_published = !published_addresses().empty();
  if (is_published) {
    if (roster.setting("host_key").empty()) roster.set("host_key", random_word(32));
    room.host_key = roster.setting("host_key");
    room.sharers = 30;
  }
  const int port = server.listen(
      options.listen, options.port,
      [&](auto& request, auto& respond) { room.on_guest(request, respond); },
      std::max(room.sharers, sharers_behind_nat));
  const int own_port =
      server.listen(is_published ? options.listen : "127.0.0.1", options.port == 0 ? 0 : port + 1,
                    [&](auto& request, auto& respond) { room.on_host(request, respond); });
  const std::vector<std::string> addresses = addresses_of_machine(options.listen, port);
  room.open_at(addresses);
  const std::string page =
      std::to_string(own_port) + (is_published ? "/?key=" + room.host_key : "");
  fmt::print("{}\n", say("workshop.opened", lab->id, page, roster.guests().size(),
                         reopening_command(options)));
  for (const std::string& address : addresses)
    fmt::print("  ./grade join {} {} --name NICK\n", address, roster.setting("code"));
  if (addresses.size() > 1) fmt::print("{}\n", say("workshop.first-address"));
  if (lab->id == "03")
    fmt::print("{}\n", say(room.has_game() ? "workshop.game" : "workshop.no-game"));
  if (!has_talk(course, *lab)) fmt::print("{}\n", say("workshop.no-talk", lab->id));
  if (has_talk(course, *lab) && !room.has_qr_codes())
    fmt::print("{}\n", say("workshop.no-qrencode"));
  if (roster.setting("course").empty()) fmt::print("{}\n", say("workshop.no-course"));
  std::fflush(stdout);
  server.every(std::chrono::milliseconds(std::min(options.tick_ms, 20)), [&] { room.advance(); });
  server.run();
  return 0;
}

}  // namespace grader::workshop
