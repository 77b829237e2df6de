// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/embedded_pictures.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/engine/submission/written_file.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <utility>

namespace grader {
namespace {

constexpr std::string_view plain_endings = " md markdown txt tex rst html htm ";
constexpr std::string_view office_endings = " pdf doc docx odt rtf pages ";
constexpr std::string_view shown_endings = " png jpg jpeg gif webp avif bmp svg ";
// Most browsers cannot show these formats.
constexpr std::string_view unshown_endings = " heic heif tif tiff ";

bool has_ending_among(const std::string& name, std::string_view endings) {
  const FileName file(name);
  return !file.whole.starts_with('.') && !name.ends_with('~') &&
         has(endings, " " + file.ending + " ");
}

std::string checksum_of_bytes(std::string_view bytes) {
  Sha256 hash;
  hash.add(bytes);
  return hash.hex();
}

// Fills in the file's text, and returns the pictures that were embedded in it. A file over the size
// limit is read only if it fits the limit without those pictures. Such a file keeps the checksum of
// its raw bytes. A text in an unknown encoding keeps its bytes, for the copy and for the checksum.
std::vector<WrittenFile> read_as_text(bool is_small, WrittenFile& file) {
  if (!is_small && !has(file.bytes, "data:image/")) return {};
  const std::string saved = as_source(file.bytes);
  const std::string source = printable(saved);
  std::string text = source;
  std::vector<WrittenFile> pictures = take_pictures(text);
  if (!is_small && text.size() > file_bytes_max) return {};
  file.kind = has_ending_among(file.name, " html htm ") ? "html" : "text";
  file.text = std::move(text);
  const bool is_utf8 = is_valid_utf8(saved);
  if (is_small) file.checksum = checksum_of_bytes(is_utf8 ? source : saved);
  file.bytes = is_utf8 ? std::string(utf8_mark) + source : saved;
  return pictures;
}

}  // namespace

bool is_document(const std::string& name) {
  return has_ending_among(name, plain_endings) || has_ending_among(name, office_endings);
}

bool is_picture(const std::string& name) {
  return has_ending_among(name, shown_endings) || has_ending_among(name, unshown_endings);
}

WrittenFile written_file(const Entry& entry, std::vector<WrittenFile>* embedded) {
  WrittenFile file;
  file.name = entry.name;
  file.kind = is_document(entry.name) || is_picture(entry.name) ? "document" : "unused";
  const bool is_small = entry.kind == Entry::Kind::file;
  if (!is_small && entry.large_bytes.empty()) {
    file.checksum = checksum_of_bytes(entry.name + " " + std::to_string(entry.large_size));
    return file;
  }
  file.bytes = is_small ? entry.text : entry.large_bytes;
  file.checksum = checksum_of_bytes(file.bytes);
  const bool is_plain = has_ending_among(entry.name, plain_endings);
  std::string ending = FileName(entry.name).ending;
  if (is_plain)
    for (WrittenFile& picture : read_as_text(is_small, file))
      if (embedded != nullptr) embedded->push_back(std::move(picture));
  if (has_ending_among(entry.name, shown_endings)) file.kind = "picture";
  if (is_plain || (file.kind == "unused" && !has(" pptx odp xlsx ods epub ", " " + ending + " ")))
    ending = is_plain || file.bytes.find('\0') == std::string::npos ? "txt" : "bin";
  file.copy = file.checksum.substr(0, copy_name_digits) + "." + ending;
  return file;
}

}  // namespace grader
