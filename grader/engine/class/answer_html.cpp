// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/answer_html.hpp>
#include <grader/engine/class/answer_text.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/engine/submission/written_answers.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cassert>
#include <map>
#include <set>

namespace grader {
namespace {

using PartIndices = std::vector<std::size_t>;

std::string address_of_copy(const WrittenFile& file) {
  return "records/answers/" + markup_of(file.copy);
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

class AnswerWriter {
 public:
  AnswerWriter(const AnswerCard& card, const std::vector<AnswerPart>& parts)
      : card_(card), parts_(parts) {
    std::vector<std::string> names;
    for (const AnswerPart& part : parts) names.push_back(part.file);
    for (const WrittenFile& file : card.files) {
      PartIndices& indices = parts_of_[&file];
      for (std::size_t index = 0; index < parts.size(); ++index)
        if (is_answer_to(file, names[index], names)) indices.push_back(index);
      groups_[indices].push_back(&file);
      if (file.kind == "picture") add_picture(file);
    }
    for (const WrittenFile& file : card.files)
      for (const AnswerPicture& picture : pictures_named(file.text, pictures_))
        named_in_[picture.name].insert(parts_of_.at(&file));
  }

  [[nodiscard]] std::string html() const {
    std::string markup;
    for (std::size_t index = 0; index < parts_.size(); ++index) markup += part_section(index);
    for (const auto& [indices, files] : groups_) {
      const std::string body = indices.size() > 1 ? files_html(indices) : "";
      if (body.empty()) continue;
      markup += fmt::format("<section class=\"part\"><header><h3>{}</h3></header>\n{}</section>\n",
                            markup_of(say("answers.shared", names_of(indices))), body);
    }
    return markup + files_html({});
  }

 private:
  [[nodiscard]] std::string names_of(const PartIndices& indices) const {
    std::vector<std::string> names;
    for (const std::size_t index : indices) names.push_back(parts_[index].file);
    return fmt::format("{}", fmt::join(names, ", "));
  }

  // Files that were uploaded one by one have lost their folders, so a text finds a picture by its
  // file name. Only if two pictures share that name does the folder count too.
  [[nodiscard]] std::string short_name(const WrittenFile& file) const {
    std::string name = FileName(file.name).whole;
    const auto is_namesake = [&](const WrittenFile& other) {
      return other.name != file.name && ("/" + other.name).ends_with("/" + name);
    };
    const std::size_t folder_size = file.name.size() - name.size();
    if (folder_size < 2 || std::ranges::none_of(card_.files, is_namesake)) return name;
    return file.name.substr(file.name.rfind('/', folder_size - 2) + 1);
  }

  [[nodiscard]] std::string figure_of(const WrittenFile& file) const {
    const PartIndices& indices = parts_of_.at(&file);
    const std::string image = fmt::format(R"(<img src="{}" alt="{}" loading="lazy">)",
                                          address_of_copy(file), markup_of(file.name));
    const std::string caption = indices.empty() || parts_.size() == 1
                                    ? file.name
                                    : say("answers.picture-for", file.name, names_of(indices));
    return fmt::format(R"(<figure data-name="{}">{}<figcaption>{}</figcaption></figure>)",
                       markup_of(short_name(file)), link_to_copy(file, image), markup_of(caption));
  }

  void add_picture(const WrittenFile& file) {
    AnswerPicture picture{short_name(file), figure_of(file)};
    if (std::ranges::count(pictures_, picture.figure, &AnswerPicture::figure) == 0)
      pictures_.push_back(std::move(picture));
  }

  // A picture that is named after one part appears in that part, whichever text names it.
  [[nodiscard]] bool is_shown_in_text(const WrittenFile& picture) const {
    const auto found = named_in_.find(short_name(picture));
    const PartIndices& indices = parts_of_.at(&picture);
    return found != named_in_.end() && (indices.size() != 1 || found->second.contains(indices));
  }

  [[nodiscard]] std::string text_html(const WrittenFile& file) const {
    if (is_same_code(file.text, "")) return answer_remark(say("answers.empty"));
    if (file.kind == "html") {
      std::string figures;
      for (const AnswerPicture& picture : pictures_named(file.text, pictures_))
        figures += picture.figure;
      return fmt::format("<div class=\"html\"><div class=\"typed\">{}</div>{}</div>\n",
                         markup_of(file.text), figures);
    }
    std::string asked;
    for (const std::size_t index : parts_of_.at(&file)) asked += parts_[index].question + "\n";
    std::string markup = text_as_typed(file.text, pictures_, asked);
    if (is_same_code(file.text, asked)) return answer_remark(say("answers.unchanged")) + markup;
    const std::size_t missing = lines_missing(file.text, asked);
    if (missing > 0) markup += answer_remark(say("answers.lines-missing", missing));
    return markup;
  }

  [[nodiscard]] std::string file_html(const WrittenFile& file) const {
    if (file.kind == "picture") return is_shown_in_text(file) ? "" : figure_of(file) + "\n";
    if (file.kind == "document")
      return fmt::format(
          "<p>{} {}</p>\n",
          markup_of(say(file.copy.empty() ? "answers.in-upload" : "answers.open-file")),
          file_label(file));
    return "<p class=\"file\">" + file_label(file) + "</p>\n" + text_html(file);
  }

  // The files that count for exactly these parts.
  [[nodiscard]] std::string files_html(const PartIndices& indices) const {
    if (!groups_.contains(indices)) return "";
    std::string markup;
    std::string listed;
    for (const WrittenFile* file : groups_.at(indices)) {
      if (file->kind == "unused")
        listed += "<li>" + file_label(*file) + "</li>";
      else
        markup += file_html(*file);
    }
    if (listed.empty()) return markup;
    return markup +
           fmt::format("<div class=\"listed\">{} <ul>{}</ul></div>\n",
                       markup_of(say(indices.empty() ? "answers.unused" : "answers.not-shown")),
                       listed);
  }

  // Says so if the part has no text, picture or document of its own.
  [[nodiscard]] std::string absence_remark(std::size_t index) const {
    bool has_shared = false;
    for (const auto& [file, indices] : parts_of_) {
      if (file->kind == "unused" || std::ranges::count(indices, index) == 0) continue;
      if (indices.size() == 1) return "";
      has_shared = true;
    }
    return answer_remark(has_shared ? say("answers.only-shared", parts_[index].file)
                                    : say("answers.none"));
  }

  [[nodiscard]] std::string points_badge(std::size_t index) const {
    if (card_.has_score) return "";
    const std::string& points = card_.points[index];
    return fmt::format(R"(<span class="badge {}">{}</span>)", points.empty() ? "warn" : "good",
                       markup_of(say(points.empty() ? "answers.no-points" : "answers.points",
                                     points, parts_[index].points)));
  }

  [[nodiscard]] std::string part_section(std::size_t index) const {
    const AnswerPart& part = parts_[index];
    return fmt::format(
        "<section class=\"part\"><header class=\"row\"><h3>{}</h3><span>{}</span>{}</header>\n"
        "{}{}</section>\n",
        markup_of(say("answers.part", part.file)), markup_of(say("answers.column", part.column)),
        points_badge(index), absence_remark(index), files_html({index}));
  }

  const AnswerCard& card_;
  const std::vector<AnswerPart>& parts_;
  std::map<const WrittenFile*, PartIndices> parts_of_;
  std::map<PartIndices, std::vector<const WrittenFile*>> groups_;  // the inverse of parts_of_
  std::vector<AnswerPicture> pictures_;
  // For the name of a picture, the parts of each text that names it.
  std::map<std::string, std::set<PartIndices>> named_in_;
};

}  // namespace

std::string answer_html(const AnswerCard& card, const std::vector<AnswerPart>& parts) {
  assert(card.points.size() == parts.size());
  return AnswerWriter(card, parts).html();
}

}  // namespace grader
