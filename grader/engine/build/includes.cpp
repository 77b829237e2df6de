// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/engine/build/includes.hpp>

#include <sys/stat.h>

#include <algorithm>
#include <fstream>
#include <optional>
#include <utility>

namespace grader {
namespace {

// A larger file is not scanned. Only the compiler reads it, and the resulting object is not cached.
constexpr std::int64_t scanned_bytes_max = std::int64_t{16} << 20;

std::optional<std::string> text_of_source(const std::string& path) {
  struct stat about {};
  if (::stat(path.c_str(), &about) != 0 || !S_ISREG(about.st_mode)) return std::nullopt;
  if (about.st_size > scanned_bytes_max) return std::nullopt;
  std::string text(static_cast<std::size_t>(about.st_size), '\0');
  std::ifstream stream(path, std::ios::binary);
  if (!stream.read(text.data(), about.st_size)) return std::nullopt;
  return text;
}

std::string_view after_blanks(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t"), text.size()));
}

// `text` begins with <name> or "name".
std::optional<Include> include_at(std::string_view text, bool is_conditional) {
  if (!text.starts_with('<') && !text.starts_with('"')) return std::nullopt;
  const bool is_quoted = text.front() == '"';
  const std::size_t end = text.find(is_quoted ? '"' : '>', 1);
  if (end == std::string_view::npos) return std::nullopt;
  return Include{std::string(text.substr(1, end - 1)), is_quoted, is_conditional};
}

void scan_directive(std::string_view directive, int& depth, SourceFile& file) {
  static constexpr std::string_view include = "include";
  static constexpr std::string_view question = "__has_include(";
  std::optional<Include> found;
  if (directive.starts_with(include))
    found = include_at(after_blanks(directive.substr(include.size())), depth > 0);
  // #else and #endif are always accepted here. If their #if is not about PATINA_TWIN, that #if has
  // already cleared can_be_wrapped.
  const bool is_of_twin = directive == "ifdef PATINA_TWIN" || directive == "ifndef PATINA_TWIN" ||
                          directive.starts_with("else") || directive.starts_with("endif");
  if (found ? found->is_quoted || found->is_conditional : !is_of_twin) file.can_be_wrapped = false;
  if (found) file.includes.push_back(*found);
  if (directive.starts_with("if")) ++depth;
  if (directive.starts_with("endif")) --depth;
  for (std::size_t at = directive.find(question); at != std::string_view::npos;
       at = directive.find(question, at + 1)) {
    if (const auto asked = include_at(after_blanks(directive.substr(at + question.size())), true))
      file.includes.push_back(*asked);
  }
}

void scan_directives(SourceFile& file) {
  const std::string_view text = file.text;
  // A byte order mark is valid only at the start of a file, so this file cannot follow another.
  if (text.starts_with(utf8_mark)) file.can_be_wrapped = false;
  int depth = 0;
  for (const std::string_view directive : directives_of(text))
    scan_directive(after_blanks(directive), depth, file);
  if (!file.can_be_wrapped || !file.path.ends_with(".cpp")) return;
  static constexpr std::string_view opening = "\nnamespace ";
  for (std::size_t at = text.find(opening); at != std::string_view::npos;
       at = text.find(opening, at + 1)) {
    const std::size_t start = at + opening.size();
    const std::size_t end = text.find_first_of("{=", start);
    if (end != start && end != std::string_view::npos && text[end] == '{')
      file.can_be_wrapped = false;
  }
}

std::string normal_path(const std::string& path) {
  if (path.find("/.") == std::string::npos && path.find("//") == std::string::npos) return path;
  return std::filesystem::path(path).lexically_normal().string();
}

}  // namespace

bool is_unchanged(const SourceFile& file) { return text_of_source(file.path) == file.text; }

const SourceFile* SourceFiles::find(const std::string& path) {
  const auto [at, is_new] = files_.try_emplace(normal_path(path));
  if (!is_new) return at->second.get();
  std::optional<std::string> text = text_of_source(at->first);
  if (!text) return nullptr;
  at->second = std::make_unique<SourceFile>();
  SourceFile& file = *at->second;
  file.number = files_.size();
  file.path = at->first;
  file.text = std::move(*text);
  Sha256 hash;
  hash.add(file.text);
  file.hash = hash.hex();
  scan_directives(file);
  return &file;
}

bool SourceFiles::may_hold(const std::string& folder, const std::string& name) {
  const auto [at, is_new] = listings_.try_emplace(folder);
  std::error_code absent;
  if (is_new)
    for (const auto& entry : std::filesystem::directory_iterator(folder, absent))
      at->second.insert(entry.path().filename());
  const std::size_t slash = name.find('/');
  const std::string first = name.substr(0, slash);
  if (first.empty() || first.starts_with('.')) return true;
  if (!at->second.contains(first)) return false;
  return slash == std::string::npos || may_hold(folder + "/" + first, name.substr(slash + 1));
}

IncludeGraph::IncludeGraph(SourceFiles& files, std::vector<std::string> folders)
    : files_(files), folders_(std::move(folders)) {}

const SourceFile* IncludeGraph::resolve(const SourceFile* from, const Include& include) {
  if (include.name.starts_with('/')) return files_.find(include.name);
  if (include.is_quoted && from != nullptr) {
    const std::string folder = from->path.substr(0, from->path.rfind('/') + 1);
    if (const SourceFile* beside = files_.find(folder + include.name)) return beside;
  }
  const auto [at, is_new] = by_name_.try_emplace(include.name);
  for (std::size_t i = 0; is_new && at->second == nullptr && i < folders_.size(); ++i)
    if (files_.may_hold(folders_[i], include.name))
      at->second = files_.find(folders_[i] + "/" + include.name);
  return at->second;
}

const SourceList& IncludeGraph::included_by(const SourceFile& file) {
  const auto [at, is_new] = edges_.try_emplace(file.number);
  if (!is_new) return at->second;
  for (const Include& include : file.includes)
    if (const SourceFile* found = resolve(&file, include)) at->second.push_back(found);
  return at->second;
}

SourceList IncludeGraph::closure(const SourceList& roots) {
  SourceList all;
  std::string is_seen;
  const auto add = [&](const SourceFile* file) {
    if (is_seen.size() <= file->number) is_seen.resize(2 * file->number + 1);
    if (std::exchange(is_seen[file->number], 1) == 0) all.push_back(file);
  };
  for (const SourceFile* root : roots) add(root);
  for (std::size_t done = 0; done < all.size();)
    for (const SourceFile* file : included_by(*all[done++])) add(file);
  return all;
}

std::map<const SourceFile*, std::string> IncludeGraph::components(
    const SourceList& roots, const std::set<std::string>& shared) {
  std::map<std::string, std::string> parents;  // a union-find forest of the shared files
  const auto name_of = [&](std::string path) {
    while (parents.contains(path)) path = parents.at(path);
    return path;
  };
  std::map<const SourceFile*, std::string> names;
  for (const SourceFile* root : roots) {
    std::string& name = names[root];
    if (shared.empty()) continue;
    for (const SourceFile* file : closure({root})) {
      if (!shared.contains(file->path)) continue;
      const std::string other = name_of(file->path);
      if (name.empty()) name = other;
      if (other != name) parents.emplace(other, name);
    }
  }
  for (auto& [root, name] : names) name = name_of(name);
  return names;
}

}  // namespace grader
