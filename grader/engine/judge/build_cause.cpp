// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/build_cause.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/starters/edited_file.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <optional>

namespace grader {
namespace {

// These limits keep the search fast: parts of it take quadratic time, and a submission may be huge.
constexpr std::size_t traced_tokens_max = 20'000;
constexpr std::size_t traced_bytes_max = 16'000;

struct BuildClues {
  const Course& course;
  const std::string& output;
  const CompilerError& error;
  std::vector<std::string> names;  // the names that the error message quotes

  bool is_elsewhere() const { return !is_learners_file(error.file); }
  bool is_redefinition() const { return error.sentence.starts_with("redefinition of"); }
};

struct BuildCause {
  unsigned line = 0;  // 0 if the error keeps its place
  std::string advice;
};

using MaybeCause = std::optional<BuildCause>;

bool mentions_word(std::string_view text, std::string_view word) {
  for (std::size_t at = 0; (at = text.find(word, at)) != std::string_view::npos; ++at) {
    const std::size_t end = at + word.size();
    if ((at == 0 || !is_identifier_byte(text[at - 1])) &&
        (end == text.size() || !is_identifier_byte(text[end])))
      return true;
  }
  return false;
}

// For example, "T& patina::Box<T>::leak(int) const" gives "leak".
std::string unqualified_name(std::string_view symbol) {
  std::string name;
  int depth = 0;
  Lexer lexer(symbol);
  while (const Token token = lexer.next()) {
    if (name == "operator" || (depth == 0 && has("([{", token.text))) break;
    if (token.text == "<") ++depth;
    if (token.text == ">") --depth;
    if (depth == 0 && token.kind == TokenKind::word) name = token.text;
  }
  return name;
}

// The names in quotation marks, without built-in types, which nobody declares. Capitalised names,
// which are types, are sorted to the end.
std::vector<std::string> names_quoted_in(const std::string& sentence) {
  static const Pattern quote("(?:`|'|‘)(.*?)(?:'|’|$)");
  constexpr std::string_view built_in = "void bool char short int long unsigned float double auto";
  std::vector<std::string> names;
  for (const Pattern::Found& found : quote.all(sentence)) {
    std::string name = unqualified_name(found[1]);
    if (!name.empty() && !mentions_word(built_in, name)) names.push_back(std::move(name));
  }
  std::ranges::stable_partition(names, [](const std::string& name) { return name.front() > 'Z'; });
  return names;
}

MaybeCause stray_main(const BuildClues& clues, const EditedFile& file) {
  if (std::ranges::count(clues.names, "main") == 0) return {};
  for (std::size_t i = 0; i < file.tokens.size(); ++i)
    if (file.text_at(i) == "main" && file.text_at(i + 1) == "(")
      return BuildCause{file.tokens[i].line, say("cause.main")};
  return {};
}

// Finds an #include inside braces. Either the included header fails to compile there, or it opens a
// nested `std` or `patina` namespace, which hides the real one.
MaybeCause nested_include(const BuildClues& clues, const EditedFile& file) {
  const std::string before_error =
      clues.output.substr(0, std::min(clues.output.find("error: "), traced_bytes_max));
  const bool is_hidden =
      has(clues.error.sentence, "::std") || has(clues.error.sentence, "::patina");
  const std::string name = std::filesystem::path(file.path).filename();
  MaybeCause cause;
  for (std::size_t i = 0; i < file.tokens.size(); ++i) {
    if (file.text_at(i) != "#" || file.text_at(i + 1) != "include" || file.tokens[i].depth <= 0)
      continue;
    const BuildCause here{file.tokens[i].line, say("cause.include")};
    if (clues.is_elsewhere() && mentions_word(before_error, fmt::format("{}:{}", name, here.line)))
      return here;
    if (is_hidden && !cause) cause = here;
  }
  return cause;
}

// Is token `i` being declared? It is if a type precedes it, or if it looks like a constructor.
bool is_declared_at(const EditedFile& file, std::size_t i) {
  const std::string_view before = file.text_at(i - 1);
  if (before.empty() || mentions_word("return co_return co_await else new delete", before))
    return false;
  if (before == ">") return file.text_at(i - 2) != "-";
  if (has(";}:", before)) return file.text_at(i).front() <= 'Z' && file.text_at(i + 1) == "(";
  return is_identifier_byte(before.front()) || has("*&~", before);
}

bool has_body_at(const EditedFile& file, std::size_t i) {
  while (!has(";{", file.text_at(i))) ++i;
  return file.text_at(i) == "{" || mentions_word("default delete", file.text_at(i - 1));
}

bool may_be_repeated_at(const EditedFile& file, std::size_t i) {
  for (; !has(";{}", file.text_at(i)); --i)
    if (mentions_word("inline static constexpr extern", file.text_at(i))) return true;
  return false;
}

// Finds the declaration for an undefined or duplicate symbol. The linker's line number is no help:
// it points at a caller, and for a duplicate definition it is often wrong.
MaybeCause linked_symbol(const BuildClues& clues, const EditedFile& file) {
  const bool is_missing = has(clues.error.sentence, "undefined reference to");
  if (clues.names.empty() || (!is_missing && !has(clues.error.sentence, "multiple definition of")))
    return {};
  for (std::size_t i = 0; i < file.tokens.size(); ++i) {
    if (file.text_at(i) != clues.names.front()) continue;
    std::size_t begin = i;
    while (file.text_at(begin - 1) == "::") begin -= 2;
    if (!is_declared_at(file, begin)) continue;
    const bool is_defined = has_body_at(file, i) || file.text_at(i + 1) != "(";
    if (is_missing ? !has_body_at(file, i) : is_defined && !may_be_repeated_at(file, i))
      return BuildCause{file.tokens[i].line,
                        say(is_missing ? "engine.not-defined" : "engine.defined-twice")};
  }
  return {};
}

// Finds a file that ends in the middle of a declaration. The compiler takes the following file as
// the continuation, and reports the error there.
MaybeCause unfinished_end(const BuildClues& clues, const EditedFile& file) {
  if (!clues.is_elsewhere()) return {};
  const auto last = std::find_if(file.tokens.rbegin(), file.tokens.rend(),
                                 [](const PlacedToken& token) { return !token.is_in_directive; });
  if (last == file.tokens.rend() || has(";})", last->text)) return {};
  return BuildCause{last->line, say("cause.unfinished")};
}

// Finds a learner's macro whose name appears in the code that failed to compile. Macros that begin
// with PATINA_ are skipped: they come from the course, and are meant to affect other files.
MaybeCause leaking_macro(const BuildClues& clues, const EditedFile& file) {
  if (!clues.is_elsewhere()) return {};
  const std::string excerpt = clues.error.excerpt.substr(0, traced_bytes_max);
  for (std::size_t i = 2; i < file.tokens.size(); ++i) {
    const PlacedToken& name = file.tokens[i];
    if (file.text_at(i - 2) == "#" && file.text_at(i - 1) == "define" &&
        !name.text.starts_with("PATINA_") && mentions_word(excerpt, name.text))
      return BuildCause{name.line, say("cause.macro", name.text)};
  }
  return {};
}

MaybeCause noted_by_compiler(const BuildClues& clues, const EditedFile& file) {
  if (!clues.is_elsewhere() || clues.error.noted_file != file.path) return {};
  return BuildCause{clues.error.noted_line, clues.is_redefinition() ? say("cause.redefined") : ""};
}

MaybeCause lost_declaration(const BuildClues& clues, const EditedFile& file) {
  if (!clues.is_elsewhere() || clues.names.empty()) return {};
  for (const LostLine& lost : lost_lines(clues.course, file))
    if (mentions_word(lost.text, clues.names.front()))
      return BuildCause{lost.line, say("cause.lost", squeezed(lost.text))};
  return {};
}

// Can the loss of the starter's line `lost` cause this error in the lines that remain?
bool can_cause(const std::string& lost, const BuildClues& clues) {
  const std::string& error = clues.error.sentence;
  if (mentions_word(error, "private")) return lost == "public:" || mentions_word(lost, "friend");
  if (has(error, "override")) return lost.starts_with("virtual ");
  static const Pattern unknown_name(
      "not (been )?declared|undeclared|must be available|not name a type|unknown type|no member");
  if (!unknown_name.occurs_in(error)) return false;
  return lost.starts_with("namespace patina") ||
         (!clues.names.empty() && mentions_word(lost, clues.names.front()));
}

// Unlike the other searches for a lost line, this one also explains an error in the file itself.
MaybeCause lost_prerequisite(const BuildClues& clues, const EditedFile& file) {
  if (!clues.is_elsewhere() && clues.error.file != file.path) return {};
  for (const LostLine& lost : lost_lines(clues.course, file))
    if (can_cause(squeezed(lost.text), clues))
      return BuildCause{clues.is_elsewhere() ? lost.line : 0,
                        say("cause.lost", squeezed(lost.text))};
  return {};
}

MaybeCause any_lost_line(const BuildClues& clues, const EditedFile& file) {
  if (!clues.is_elsewhere()) return {};
  const std::vector<LostLine> lost = lost_lines(clues.course, file);
  if (lost.empty()) return {};
  return BuildCause{lost.front().line, say("cause.lost", squeezed(lost.front().text))};
}

MaybeCause quoted_declaration(const BuildClues& clues, const EditedFile& file) {
  if (!clues.is_elsewhere()) return {};
  for (const std::string& name : clues.names)
    for (std::size_t i = 0; i < file.tokens.size(); ++i)
      if (file.text_at(i) == name && is_declared_at(file, i))
        return BuildCause{file.tokens[i].line, clues.is_redefinition()
                                                   ? say("cause.redefined")
                                                   : say("cause.declared", name)};
  return {};
}

void move_to_cause(const Course& course, const std::string& file, const BuildCause& cause,
                   CompilerError& error) {
  error.advice = cause.advice;
  if (cause.line == 0) return;
  const std::vector<std::string> lines = lines_of(read_text(course.root / file));
  std::string excerpt = fmt::format("{}:{}\n", file, cause.line);
  if (cause.line <= lines.size())
    excerpt += fmt::format("{:>5} | {}\n", cause.line, lines[cause.line - 1]);
  if (!has(error.sentence, "multiple definition of")) excerpt += error.excerpt;
  error.excerpt = excerpt;
  error.file = file;
  error.line = cause.line;
  error.column = 0;
}

}  // namespace

void trace_to_learner(const Course& course, const Task& task, const std::string& output,
                      CompilerError& error) {
  std::vector<EditedFile> files;
  std::size_t tokens = 0;
  for (const std::string& path : files_reached(course, task, Tree::labs)) {
    if (is_data_file(path)) continue;
    EditedFile file = read_edited(course, path);
    tokens += file.tokens.size();
    if (tokens > traced_tokens_max) break;
    files.push_back(std::move(file));
  }
  const BuildClues clues{course, output, error, names_quoted_in(error.sentence)};
  // The checks are ordered from the most reliable to the least.
  for (const auto find :
       {stray_main, nested_include, linked_symbol, unfinished_end, leaking_macro, lost_prerequisite,
        noted_by_compiler, lost_declaration, any_lost_line, quoted_declaration})
    for (const EditedFile& file : files)
      if (const MaybeCause cause = find(clues, file))
        return move_to_cause(course, file.path, *cause, error);
  if (clues.is_elsewhere() && error.advice.empty() && !files.empty())
    error.advice = say("cause.unknown", files.front().path);
}

}  // namespace grader
