// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/answer_html.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/class/markdown.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

namespace grader {
namespace {

using Blocks = std::vector<MarkdownBlock>;

std::string address_of_copy(const WrittenFile& file) {
  return "records/answers/" + address_of(file.copy);
}

// An SVG file that is opened by itself runs its scripts.
std::string link_to_copy(const WrittenFile& file, const std::string& markup) {
  if (file.copy.empty() || file.copy.ends_with(".svg")) return markup;
  return fmt::format(R"(<a href="{}">{}</a>)", address_of_copy(file), markup);
}

std::string file_label(const WrittenFile& file) {
  return link_to_copy(file, markup_of(one_line(file.name)));
}

std::string answer_remark(const char* id) {
  return R"(<p class="banner warn">)" + markup_of(say(id)) + "</p>\n";
}

// "2" for "2. Why?", and otherwise its first words.
std::string question_label(const MarkdownBlock& block) {
  constexpr std::size_t label_bytes_max = 48;
  const std::string text = block.marker.size() > 1 ? block.marker : block.text;
  const std::string number = text.substr(0, text.find_first_not_of("0123456789"));
  if (!number.empty()) return say("class.answer-below-number", number);
  const std::string words = cut_bytes(one_line(text), label_bytes_max);
  return say("class.answer-below", words.size() < text.size() ? words + "…" : words);
}

bool is_same_block(const MarkdownBlock& one, const MarkdownBlock& other) {
  const bool is_renumbered =
      one.marker.size() + other.marker.size() > 2 && one.marker != other.marker;
  return one.kind == other.kind && !is_renumbered && is_same_code(one.text, other.text);
}

std::size_t shared_blocks(const Blocks& asked, const Blocks& answer) {
  const auto is_shared = [&](const MarkdownBlock& block) {
    return std::ranges::any_of(answer, [&](const auto& one) { return is_same_block(one, block); });
  };
  return static_cast<std::size_t>(std::ranges::count_if(asked, is_shared));
}

bool has_in_order(const Blocks& answer, const Blocks& asked) {
  auto next = asked.begin();
  for (const MarkdownBlock& block : answer)
    if (next != asked.end() && is_same_block(*next, block)) ++next;
  return next == asked.end();
}

// If a learner has deleted, marked or sorted items of a list, the list may be the answer.
Blocks repeated_questions(const std::vector<std::string>& questions, const Blocks& answer) {
  Blocks asked;
  for (const std::string& text : questions)
    if (Blocks part = markdown_blocks(text);
        shared_blocks(part, answer) > shared_blocks(asked, answer))
      asked = std::move(part);
  const auto is_choice = [](const MarkdownBlock& block) { return !block.marker.empty(); };
  Blocks choices;
  std::ranges::copy_if(asked, std::back_inserter(choices), is_choice);
  if (!has_in_order(answer, choices)) std::erase_if(asked, is_choice);
  return asked;
}

// From lines such as "[image1]: <heap.png>".
std::map<std::string, std::string> labelled_addresses(const std::string& text) {
  std::map<std::string, std::string> addresses;
  for (const std::string& line : lines_of(text)) {
    const std::size_t colon = line.find("]:");
    if (!line.starts_with('[') || colon == std::string::npos) continue;
    std::string address = without_margins(line.substr(colon + 2));
    std::erase_if(address, [](char c) { return c == '<' || c == '>'; });
    addresses.emplace(line.substr(1, colon - 1), address);
  }
  return addresses;
}

class AnswerWriter {
 public:
  AnswerWriter(const std::vector<WrittenFile>& files, const std::vector<std::string>& questions)
      : files_(files), questions_(questions) {}

  std::string html() {
    std::string texts;
    for (const WrittenFile& file : files_)
      if (file.kind == "markdown" || file.kind == "text") texts += captioned(file, text_of(file));
    std::string unused;
    for (const WrittenFile& file : files_) {
      if (file.kind == "picture" && !shown_.contains(&file))
        texts += captioned(file, image_of(file));
      if (file.kind == "document")
        texts += fmt::format(
            "<p class=\"document\">{} {}</p>\n",
            say(file.copy.empty() ? "class.answer-in-upload" : "class.answer-open-file"),
            file_label(file));
      if (file.kind == "unused") unused += "<li>" + file_label(file) + "</li>";
    }
    if (texts.empty()) texts = answer_remark("class.answer-none");
    if (unused.empty()) return texts;
    return texts + fmt::format("<div class=\"unused\">{} <ul>{}</ul></div>\n",
                               say("class.answer-unused"), unused);
  }

 private:
  static std::string captioned(const WrittenFile& file, const std::string& markup) {
    return fmt::format("<div class=\"answer\"><p class=\"file\">{}</p>\n{}</div>\n",
                       file_label(file), markup);
  }

  std::string image_of(const WrittenFile& file) {
    shown_.insert(&file);
    return link_to_copy(file, fmt::format(R"(<img src="{}" alt="{}" loading="lazy">)",
                                          address_of_copy(file), markup_of(file.name)));
  }

  // An upload of loose files has lost its folders, so the name alone may have to decide.
  std::string figure_of(std::string address, const std::string& description) {
    while (has(address, "%20")) address.replace(address.find("%20"), 3, " ");
    const std::string path = "/" + address.substr(address.starts_with("./") ? 2 : 0);
    const std::string name = in_lower_case(path.substr(path.find_last_of("/\\") + 1));
    const WrittenFile* found = nullptr;
    for (const WrittenFile& file : files_) {
      if (file.kind != "picture") continue;
      const std::string place = "/" + file.name;
      if (place.ends_with(path) || (found == nullptr && in_lower_case(place).ends_with("/" + name)))
        found = &file;
    }
    if (found == nullptr)
      return R"(<span class="warn">)" +
             markup_of(say("class.answer-no-picture", description, address)) + "</span>";
    return image_of(*found) + R"(<span class="caption">)" + markup_of(description) + "</span>";
  }

  std::string markdown_of(const std::string& text) {
    const std::map<std::string, std::string> addresses = labelled_addresses(text);
    const PictureMarkup picture = [&](const std::string& address, const std::string& words) {
      return figure_of(addresses.contains(address) ? addresses.at(address) : address, words);
    };
    const Blocks blocks = markdown_blocks(text);
    Blocks asked = repeated_questions(questions_, blocks);
    std::string markup;
    std::string label;  // of the questions since the learner's last block
    for (const MarkdownBlock& block : blocks) {
      const auto same =
          std::ranges::find_if(asked, [&](const auto& one) { return is_same_block(one, block); });
      if (same != asked.end()) {
        asked.erase(same);
        const bool is_title = block.kind == MarkdownBlock::Kind::heading || block.marker.size() > 1;
        if (is_title || label.empty()) label = question_label(block);
        continue;
      }
      if (!label.empty()) markup += "<p class=\"question\">" + markup_of(label) + "</p>\n";
      label.clear();
      markup += html_of_blocks({block}, picture);
    }
    return markup.empty() ? html_of_blocks(blocks, picture) : markup;
  }

  std::string text_of(const WrittenFile& file) {
    if (is_same_code(file.text, "")) return answer_remark("class.answer-empty");
    const auto is_it = [&](const std::string& text) { return is_same_code(file.text, text); };
    if (std::ranges::any_of(questions_, is_it)) return answer_remark("class.answer-unchanged");
    if (file.kind == "markdown") return markdown_of(file.text);
    return "<p>" + markup_of(file.text.substr(0, file.text.find_last_not_of('\n') + 1)) + "</p>\n";
  }

  const std::vector<WrittenFile>& files_;
  const std::vector<std::string>& questions_;
  std::set<const WrittenFile*> shown_;  // pictures
};

}  // namespace

std::string answer_html(const std::vector<WrittenFile>& files,
                        const std::vector<std::string>& questions) {
  return AnswerWriter(files, questions).html();
}

}  // namespace grader
