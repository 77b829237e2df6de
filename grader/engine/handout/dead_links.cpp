// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/handout/dead_links.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

std::set<std::string> files_and_their_folders(const std::vector<HandoutFile>& files) {
  std::set<std::string> paths = {"."};
  for (const HandoutFile& file : files)
    for (fs::path path = file.path; path.has_filename(); path = path.parent_path())
      paths.insert(path.string());
  return paths;
}

// The position of the "[" that matches the "]" at `closing`, or npos.
std::size_t opening_bracket(const std::string& text, std::size_t closing) {
  int depth = 1;
  for (std::size_t at = closing; at-- > 0;) {
    if (text[at] == ']') ++depth;
    if (text[at] == '[' && --depth == 0) return at;
  }
  return std::string::npos;
}

// A target that the course lacks too is no file: it is a URL, or code such as `[=](auto&)`.
void unlink_in_page(const fs::path& root, const std::set<std::string>& handed, HandoutFile& page) {
  std::string& text = page.text;
  for (std::size_t at = 0; (at = text.find("](", at + 1)) != std::string::npos;) {
    const std::size_t begin = opening_bracket(text, at);
    const std::size_t end = text.find(')', at);
    if (begin == std::string::npos || end == std::string::npos) continue;
    const std::string link = text.substr(at + 2, text.find_first_of("#)", at) - at - 2);
    fs::path target = (fs::path(page.path).parent_path() / link).lexically_normal();
    if (!target.has_filename()) target = target.parent_path();  // it ended in a slash
    std::error_code no_file;
    if (link.empty() || target.is_absolute() || target.string().starts_with("..") ||
        handed.contains(target.string()) || !fs::exists(root / target, no_file))
      continue;
    const std::size_t first = begin > 0 && text[begin - 1] == '!' ? begin - 1 : begin;
    text.replace(first, end + 1 - first, text.substr(begin + 1, at - begin - 1));
    at = first;
  }
}

}  // namespace

void unlink_missing_files(const fs::path& root, std::vector<HandoutFile>& files) {
  const std::set<std::string> handed = files_and_their_folders(files);
  for (HandoutFile& file : files)  // an assignment's files are handed out as the teacher wrote them
    if (file.path.ends_with(".md") && fs::exists(root / file.path))
      unlink_in_page(root, handed, file);
}

}  // namespace grader
