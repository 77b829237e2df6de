// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/arguments.hpp>
#include <grader/cli/help_formatter.hpp>
#include <grader/cli/typed_words.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>

#include <CLI/CLI.hpp>

#include <algorithm>
#include <charconv>
#include <set>
#include <utility>

namespace grader {
namespace {

// CLI11 sees no syntax in a word that begins with this byte. Arguments::parse puts it before each
// operand and value, and it comes off before they are checked.
constexpr char literal_mark = '\x01';

std::string without_mark(std::string word) {
  if (word.starts_with(literal_mark)) word.erase(0, 1);
  return word;
}

template <class Value>
CLI::Option* add_valued(CLI::App& app, const char* names, Value& value, const std::string& about) {
  return app.add_option(names, value, about)->transform(without_mark);
}

std::string joined(const std::vector<std::string>& words) {
  std::string text;
  for (const std::string& word : words) text += (text.empty() ? "" : "|") + word;
  return text;
}

// CLI11's own check names the largest number there is, in 309 digits. Returns what is wrong.
std::string at_least_one(const std::string& word) {
  int number = 0;
  const char* const end = word.data() + word.size();
  const auto [rest, error] = std::from_chars(word.data(), end, number);
  const bool is_whole = error == std::errc() && rest == end;
  return is_whole && number > 0 ? std::string() : say("usage.at-least-one", word);
}

// A command would take an empty path, such as a script's unset variable, for no path at all.
std::string not_empty(const std::string& word) { return word.empty() ? say("usage.empty") : ""; }

// The verb's options and operands, and then the options that every verb has.
std::vector<const CLI::Option*> options_of(const CLI::App& app, const CLI::App& verb) {
  std::vector<const CLI::Option*> options = verb.get_options();
  if (&verb == &app) return options;
  for (const CLI::Option* option : app.get_options())
    if (option != app.get_help_ptr() || verb.get_help_ptr() == nullptr) options.push_back(option);
  return options;
}

// Without such a verb, the program itself.
const CLI::App& verb_named(const CLI::App& app, const std::string& name) {
  for (const CLI::App* known : app.get_subcommands({}))
    if (known->get_name() == name) return *known;
  return app;
}

// The option that this word names, if a value has to follow it.
const CLI::Option* option_with_value(const CLI::App& app, const std::string& verb,
                                     const std::string& word) {
  for (const CLI::Option* option : options_of(app, verb_named(app, verb)))
    if (option->check_name(word) && option->get_items_expected_max() > 0) return option;
  return nullptr;
}

std::vector<TypedWord> classified(const CLI::App& app, const std::vector<std::string>& words) {
  return classify_words(words, [&app](const std::string& verb, const std::string& option) {
    return option_with_value(app, verb, option) != nullptr;
  });
}

// CLI11 takes the last word first.
std::vector<std::string> for_cli11(const CLI::App& app, const std::vector<std::string>& words) {
  std::vector<std::string> prepared;
  for (const TypedWord& word : classified(app, words)) {
    const bool is_name = word.kind == TypedWord::Kind::verb || word.kind == TypedWord::Kind::option;
    prepared.push_back(is_name ? word.text : literal_mark + word.text);
  }
  return {prepared.rbegin(), prepared.rend()};
}

// The last operand stands for all further ones if it takes many.
std::string operand_shown(const CLI::App& verb, std::size_t index) {
  if (verb.get_allow_extras()) return "[WHAT...]";  // another program knows better
  for (const CLI::Option* option : verb.get_options())
    if (option->get_positional() && (index-- == 0 || option->get_items_expected_max() > 1))
      return option->get_option_text();
  return "";
}

// CLI11 would call an operand by its internal name: "what is required".
std::string complaint_about(const CLI::ParseError& error, const CLI::App& verb,
                            const ExpectedWord& next) {
  if (error.get_name() == "ArgumentMismatch" && next.value.starts_with("--"))
    return say("usage.no-value", next.value);
  for (const CLI::Option* option : verb.get_options())
    if (error.get_name() == "RequiredError" && option->get_required() && option->count() == 0)
      return say("usage.no-operand", verb.get_name(), option->get_option_text(),
                 option->get_description()) +
             (verb.get_footer().empty() ? "" : "\n" + verb.get_footer());
  std::string complaint = error.what();
  std::erase(complaint, literal_mark);
  return complaint;
}

}  // namespace

Verb& Verb::operand(const char* name, std::string& value, const std::string& about,
                    const std::string& shown, bool is_required) {
  add_valued(*app_, name, value, about)->required(is_required)->option_text(shown);
  return *this;
}

Verb& Verb::operand(const char* name, std::vector<std::string>& values, const std::string& about,
                    const std::string& shown, bool is_required) {
  using Words = std::vector<std::string>;
  const auto take = [&values](const Words& marked) {  // after CLI11, which reads "{}" as no words
    values.resize(marked.size());
    std::ranges::transform(marked, values.begin(), without_mark);
  };
  app_->add_option_function<Words>(name, take, about)->required(is_required)->option_text(shown);
  return *this;
}

Verb& Verb::option(const char* names, std::string& value, const std::string& about) {
  add_valued(*app_, names, value, about)->option_text(say("arguments.text"));
  return *this;
}

Verb& Verb::option(const char* names, std::uint64_t& value, const std::string& about) {
  add_valued(*app_, names, value, about)->option_text(say("arguments.number"));
  return *this;
}

Verb& Verb::option(const char* names, int& value, const std::string& about, bool is_positive) {
  CLI::Option* const option = add_valued(*app_, names, value, about);
  if (is_positive) option->check(CLI::Validator(at_least_one, ""));
  option->option_text(say("arguments.number"));
  return *this;
}

Verb& Verb::path(const char* names, std::string& value, const std::string& about) {
  add_valued(*app_, names, value, about)
      ->check(CLI::Validator(not_empty, ""))
      ->option_text(say("arguments.path"));
  return *this;
}

Verb& Verb::flag(const char* names, bool& value, const std::string& about) {
  app_->add_flag(names, value, about);
  return *this;
}

Verb& Verb::choice(const char* names, const std::vector<std::string>& words,
                   std::function<void(const std::string&)> choose, const std::string& about) {
  app_->add_option_function<std::string>(names, std::move(choose), about)
      ->transform(without_mark)
      ->check(CLI::IsMember(std::set<std::string>(words.begin(), words.end())))
      ->option_text(joined(words));
  return *this;
}

Verb& Verb::any_words() {
  app_->allow_extras()->fallthrough(false)->set_help_flag();
  return *this;
}

Verb& Verb::example(const std::string& text) {
  app_->footer(text);
  return *this;
}

Verb& Verb::action(std::function<void()> run) {
  app_->callback(std::move(run));
  return *this;
}

Arguments::Arguments(const std::string& program, const std::string& about,
                     const std::string& footer)
    : app_(std::make_unique<CLI::App>(about, program)) {
  app_->formatter(std::make_shared<HelpFormatter>(false));
  app_->require_subcommand(0, 1);
  app_->set_version_flag("--version", "Patina " PATINA_VERSION);
  app_->fallthrough();
  app_->footer(footer);
}

Arguments::~Arguments() = default;

Verb Arguments::verb(const std::string& name, const std::string& about) {
  CLI::App* const added = app_->add_subcommand(name, about);
  if (!group_.empty()) added->group(group_);
  return Verb(added);
}

void Arguments::group(const std::string& heading) { group_ = heading; }

std::vector<std::string> Arguments::verbs() const {
  std::vector<std::string> names;
  for (const CLI::App* known : std::as_const(*app_).get_subcommands({}))
    names.push_back(known->get_name());
  return names;
}

Verb Arguments::all() { return Verb(app_.get()); }

bool Arguments::has_verb() const { return !app_->get_subcommands().empty(); }

ExpectedWord Arguments::expected(const std::vector<std::string>& words) const {
  ExpectedWord next;
  const auto verbs = std::as_const(*app_).get_subcommands({});
  const CLI::Option* open = nullptr;  // the option whose value is next
  for (const TypedWord& word : classified(*app_, {words.begin(), words.end() - 1})) {
    open = word.kind == TypedWord::Kind::option ? option_with_value(*app_, next.verb, word.text)
                                                : nullptr;
    if (word.kind == TypedWord::Kind::operand) next.operands.push_back(word.text);
    if (word.kind != TypedWord::Kind::verb) continue;
    next.verb = word.text;
    next.verb_index = word.index;
  }
  const CLI::App* const verb = &verb_named(*app_, next.verb);
  if (open != nullptr) {
    next.value = open->get_name();
    if (open->get_option_text().find('|') != std::string::npos)
      next.words = CLI::detail::split(open->get_option_text(), '|');
  } else if (words.back().starts_with('-')) {
    for (const CLI::Option* option : options_of(*app_, *verb))
      for (const std::string& name : option->get_lnames())
        next.words.push_back("--" + name + "\t" + option->get_description());
  } else if (next.verb.empty() || (next.verb == "help" && next.operands.empty())) {
    for (const CLI::App* known : verbs)
      next.words.push_back(known->get_name() + "\t" + known->get_description());
  } else {
    next.value = operand_shown(*verb, next.operands.size());
  }
  return next;
}

bool Arguments::parse(int count, char** words) {
  std::vector<std::string> typed(words + 1, words + count);
  typed.emplace_back();  // the word that would come next
  const ExpectedWord read = expected(typed);
  typed.pop_back();
  std::string named = read.verb;
  if (named == "help") {
    named = read.operands.empty() ? "" : read.operands.front();
    if (named == all_commands) {
      app_->formatter(std::make_shared<HelpFormatter>(true));
      named.clear();
    }
    typed = {"--help"};
    if (!named.empty()) typed.insert(typed.begin(), named);
  }
  const bool is_known = std::ranges::count(verbs(), named) > 0;
  const std::string advice = is_known ? say("usage.see-command", named) : say("main.see-help");
  try {
    typed = for_cli11(*app_, typed);
    app_->parse(typed);
    return true;
  } catch (const CLI::Success& success) {
    // Help was asked for; where the command is unknown, the help of all of them would hide that.
    if (!named.empty() && !is_known)
      throw UsageError(say("main.bad-arguments", say("usage.no-verb", named), advice));
    app_->exit(success);
    return false;
  } catch (const CLI::ParseError& error) {
    throw UsageError(
        say("main.bad-arguments", complaint_about(error, verb_named(*app_, named), read), advice));
  }
}

}  // namespace grader
