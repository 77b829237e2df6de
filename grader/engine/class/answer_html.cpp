// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/answer_html.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/class/markdown.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace grader {
namespace {

using Blocks = std::vector<MarkdownBlock>;

std::string address_of_copy(const WrittenFile& file) {
  return "records/answers/" + address_of(file.copy);
}

// An SVG file gets no link, because a browser that opens it directly runs its scripts.
std::string link_to_copy(const WrittenFile& file, const std::string& markup) {
  if (file.copy.empty() || file.copy.ends_with(".svg")) return markup;
  return fmt::format(R"(<a href="{}">{}</a>)", address_of_copy(file), markup);
}

std::string file_label(const WrittenFile& file) {
  return link_to_copy(file, markup_of(one_line(file.name)));
}

std::string answer_remark(const std::string& sentence) {
  return R"(<p class="banner warn">)" + markup_of(sentence) + "</p>\n";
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

// Maps labels to addresses, from Markdown link definitions such as "[image1]: <heap.png>".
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
  AnswerWriter(const std::vector<WrittenFile>& files, const std::vector<AskedPart>& parts)
      : files_(files), parts_(parts) {}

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
    for (const AskedPart& part : parts_)
      if (parts_.size() > 1 && !texts.empty() && !has_file_for(part))
        texts += answer_remark(say("class.answer-no-part", FileName(part.file).whole));
    if (texts.empty()) texts = answer_remark(say("class.answer-none"));
    if (unused.empty()) return texts;
    return texts + fmt::format("<div class=\"unused\">{} <ul>{}</ul></div>\n",
                               say("class.answer-unused"), unused);
  }

 private:
  static std::string captioned(const WrittenFile& file, const std::string& markup) {
    return fmt::format("<div class=\"answer\"><p class=\"file\">{}</p>\n{}</div>\n",
                       file_label(file), markup);
  }

  [[nodiscard]] bool has_file_for(const AskedPart& part) const {
    const auto is_named_so = [&](const WrittenFile& file) {
      const FileName name(file.name);
      return !std::ranges::search(name.words, FileName(part.file).words).empty() ||
             name.whole == FileName(part.file).whole;
    };
    return repeated_.contains(&part) || std::ranges::any_of(files_, is_named_so);
  }

  std::string image_of(const WrittenFile& file) {
    shown_.insert(&file);
    return link_to_copy(file, fmt::format(R"(<img src="{}" alt="{}" loading="lazy">)",
                                          address_of_copy(file), markup_of(file.name)));
  }

  // Finds the picture by its path, or failing that by its file name alone: files that were uploaded
  // one by one have lost their folders.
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
    Blocks asked;
    const AskedPart* repeated = nullptr;
    for (const AskedPart& part : parts_) {
      if (shared_blocks(markdown_blocks(part.text), blocks) <= shared_blocks(asked, blocks))
        continue;
      asked = markdown_blocks(part.text);
      repeated = &part;
    }
    repeated_.insert(repeated);
    std::string markup;
    // Dim the blocks that repeat a question. The questions are searched for in their original
    // order, so a question that the learner has moved below a later one is not dimmed.
    auto next = asked.begin();
    for (const MarkdownBlock& block : blocks) {
      const auto same = std::find_if(next, asked.end(),
                                     [&](const auto& one) { return is_same_block(one, block); });
      const std::string html = html_of_blocks({block}, picture);
      markup += same == asked.end() ? html : "<div class=\"asked\">" + html + "</div>";
      if (same != asked.end()) next = same + 1;
    }
    const std::size_t gone = asked.size() - shared_blocks(asked, blocks);
    return gone == 0 ? markup : markup + answer_remark(say("class.answer-gone", gone));
  }

  std::string text_of(const WrittenFile& file) {
    if (is_same_code(file.text, "")) return answer_remark(say("class.answer-empty"));
    const auto is_it = [&](const AskedPart& part) { return is_same_code(file.text, part.text); };
    const std::string remark =
        std::ranges::any_of(parts_, is_it) ? answer_remark(say("class.answer-unchanged")) : "";
    if (file.kind == "markdown") return remark + markdown_of(file.text);
    const std::string text = file.text.substr(0, file.text.find_last_not_of('\n') + 1);
    return remark + "<p>" + markup_of(text) + "</p>\n";
  }

  const std::vector<WrittenFile>& files_;
  const std::vector<AskedPart>& parts_;
  std::set<const AskedPart*> repeated_;  // the parts whose questions appear in an answer
  std::set<const WrittenFile*> shown_;   // the pictures that are already on the page
};

}  // namespace

std::string answer_html(const std::vector<WrittenFile>& files,
                        const std::vector<AskedPart>& parts) {
  return AnswerWriter(files, parts).html();
}

}  // namespace grader
