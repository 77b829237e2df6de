// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/connection_state.hpp>

#include <server/resp/key_commands.hpp>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <utility>

namespace patina::resp {
namespace {

// The settings of Redis that describe this server too. Tools such as redis-benchmark ask for them.
constexpr std::pair<std::string_view, std::string_view> redis_settings[] = {
    {"appendfsync", "always"},          {"appendonly", "yes"}, {"databases", "1"},
    {"maxmemory-policy", "noeviction"}, {"save", ""},
};

std::int64_t next_client_id() {
  static std::atomic<std::int64_t> last{0};
  return ++last;
}

std::string time_reply() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto seconds = std::chrono::floor<std::chrono::seconds>(now);
  const auto rest = std::chrono::floor<std::chrono::microseconds>(now - seconds);
  return list({bulk(std::to_string(seconds.count())), bulk(std::to_string(rest.count()))});
}

std::string config_reply(const Words& words, Protocol protocol) {
  std::vector<std::string> found;
  for (const auto& setting : redis_settings) {
    const auto asks = [&](const std::string& word) {
      return word.size() <= key_bytes_max && matches(lower(word), setting.first);
    };
    if (std::any_of(words.begin() + 2, words.end(), asks))
      found.insert(found.end(), {bulk(setting.first), bulk(setting.second)});
  }
  return map_of(found, protocol);
}

// Builds the reply of COMMAND INFO for one command: name, arity, flags, first key, last key and
// step. Categories, tips, key specifications and subcommands are empty.
std::string describe_command(const CommandRow& row, Protocol protocol) {
  const auto words = static_cast<std::int64_t>(row.words_min);
  const auto first = static_cast<std::int64_t>(row.keys.first);
  const auto last = static_cast<std::int64_t>(row.keys.last);
  std::vector<std::string> flags;
  if (row.kind == CommandKind::data) flags.push_back(simple(row.writes ? "write" : "readonly"));
  const std::string none = set_of({}, protocol);
  return list({bulk(lower(row.name)), number(row.words_min == row.words_max ? words : -words),
               set_of(flags, protocol), number(first), number(first != 0 && last == 0 ? -1 : last),
               number(first == 0 ? 0 : static_cast<std::int64_t>(row.keys.step)), none, none, none,
               none});
}

std::string command_reply(const Words& words, Protocol protocol) {
  const std::string what = words.size() > 1 ? upper(words[1]) : "INFO";
  if (what == "COUNT") return number(std::ssize(all_commands()));
  if (what == "DOCS") return map_of({}, protocol);
  if (what == "HELP") return list({simple("COMMAND [COUNT | LIST | INFO [name ...] | DOCS]")});
  if (words.size() > 2 + std::size(all_commands()))
    return error("ERR too many names: COMMAND alone describes all commands");
  std::vector<std::string> replies;
  for (std::size_t i = 2; i < words.size(); ++i) {
    const CommandRow* const row = find_command(words[i]);
    replies.push_back(row != nullptr ? describe_command(*row, protocol) : nothing(protocol));
  }
  if (!replies.empty()) return list(replies);
  for (const CommandRow& row : all_commands())
    replies.push_back(what == "LIST" ? bulk(lower(row.name)) : describe_command(row, protocol));
  return list(replies);
}

}  // namespace

ConnectionState::ConnectionState(const access::Password* password)
    : admission_(password), id_(next_client_id()) {}

std::optional<std::string> ConnectionState::refusal(const CommandRow& row) const {
  if (has_database_ || !uses_keys(row)) return std::nullopt;
  return "ERR this connection has asked for another database, and Patina has only database 0: "
         "send SELECT 0, or set the client's database to 0";
}

// Like Redis, this rejects extra arguments of PING and AUTH only when they run, not when they are
// queued. So the rest of a MULTI still runs.
std::string ConnectionState::run(std::string_view name, const Words& words) {
  if (name == "PING" && words.size() > 2) return error(wrong_arity(name));
  if (name == "PING" || name == "ECHO") return words.size() > 1 ? bulk(words[1]) : simple("PONG");
  if (name == "TIME") return time_reply();
  if (name == "SELECT") {
    const std::optional<std::string> trouble = database_complaint(words[1]);
    has_database_ = !trouble;
    return trouble ? error(*trouble) : simple("OK");
  }
  if (name == "AUTH")
    return words.size() > 3 ? error(detail::syntax_error) : admission_.auth(words);
  if (name == "HELLO") return hello(words);
  if (name == "COMMAND") return command_reply(words, protocol_);
  if (name == "CONFIG") return config_reply(words, protocol_);
  return client(words);
}

void ConnectionState::reset() {
  admission_.reset();
  protocol_ = Protocol::resp2;
  name_.reset();
  has_database_ = true;
}

// HELLO [version [AUTH user password] [SETNAME name]]. Each option takes effect as it is read.
std::string ConnectionState::hello(const Words& words) {
  std::optional<std::int64_t> version = protocol_ == Protocol::resp3 ? 3 : 2;
  if (words.size() > 1) version = detail::integer(words[1]);
  if (!version) return error("ERR Protocol version is not an integer or out of range");
  if (*version != 2 && *version != 3) return error("NOPROTO unsupported protocol version");
  for (std::size_t i = 2; i < words.size(); ++i) {
    std::string reply;
    if (is_word(words[i], "AUTH") && i + 2 < words.size()) {
      reply = admission_.auth({"AUTH", words[i + 1], words[i + 2]});
      i += 2;
    } else if (is_word(words[i], "SETNAME") && i + 1 < words.size()) {
      reply = set_name(words[++i]);
    } else {
      const std::string option = words[i].substr(0, std::min(words[i].find('\0'), key_bytes_max));
      reply = error("ERR Syntax error in HELLO option '" + option + "'");
    }
    if (reply.starts_with('-')) return reply;
  }
  if (auto refusal = admission_.hello({"HELLO"})) return *refusal;
  protocol_ = *version == 3 ? Protocol::resp3 : Protocol::resp2;
  return map_of({bulk("server"), bulk("patina"), bulk("version"), bulk("7.0.0"), bulk("proto"),
                 number(*version), bulk("id"), number(id_), bulk("mode"), bulk("standalone"),
                 bulk("role"), bulk("master"), bulk("modules"), list({})},
                protocol_);
}

std::string ConnectionState::client(const Words& words) {
  if (is_word(words[1], "ID")) return number(id_);
  if (is_word(words[1], "GETNAME")) return maybe(name_, protocol_);
  if (is_word(words[1], "SETNAME")) return set_name(words[2]);
  if (is_word(words[1], "SETINFO")) return simple("OK");  // ignored: only CLIENT LIST would show it
  return list({simple("CLIENT ID | GETNAME | SETNAME name | SETINFO attribute value")});
}

std::string ConnectionState::set_name(const std::string& name) {
  if (name.size() > key_bytes_max) return error(detail::too_long("name", key_bytes_max));
  if (!std::ranges::all_of(name, [](char c) { return c >= '!' && c <= '~'; }))
    return error("ERR Client names cannot contain spaces, newlines or special characters.");
  name_ = name.empty() ? std::nullopt : std::optional(name);
  return simple("OK");
}

}  // namespace patina::resp
