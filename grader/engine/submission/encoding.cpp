// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/encoding.hpp>
#include <grader/report/printable.hpp>

#include <iconv.h>
#include <strings.h>

#include <algorithm>
#include <array>
#include <cstdint>

namespace grader {
namespace {

struct CodePage {
  const char* of_names;
  const char* of_text;
  // For double-byte code pages: the byte ranges of punctuation and of common characters.
  unsigned char lead_min = 0;
  unsigned char lead_max = 0;
  unsigned char trail_min = 0;
};

constexpr std::array<CodePage, 10> code_pages = {{{"GBK", "GBK", 0xA1, 0xD7, 0xA1},
                                                  {"BIG5", "BIG5", 0xA1, 0xC6, 0x40},
                                                  {"CP932", "CP932", 0x81, 0x98, 0x40},
                                                  {"CP949", "CP949", 0xA1, 0xC8, 0xA1},
                                                  {"CP850", "CP1252"},
                                                  {"CP437", "CP1252"},
                                                  {"CP852", "CP1250"},
                                                  {"CP857", "CP1254"},
                                                  {"CP775", "CP1257"},
                                                  {"CP866", "CP1251"}}};

bool is_ascii_letter(char32_t c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool is_cyrillic(char32_t c) { return c >= U'Ѐ' && c <= U'џ'; }

// Are most characters common ones? Three quarters are enough, because a person's name may well
// contain a rare character.
bool is_mostly(std::size_t usual, std::size_t all) { return 4 * usual >= 3 * all; }

// Are most byte pairs common characters of this double-byte code page? A pair in the middle of a
// Latin word does not count: it is more likely an accented letter and its neighbour.
bool has_usual_pairs(const std::string& bytes, const CodePage& page) {
  const std::string padded = bytes + " ";
  const auto at = [&](std::size_t i) { return static_cast<unsigned char>(padded[i]); };
  std::size_t usual = 0;
  std::size_t all = 0;
  bool follows_letter = false;
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    const unsigned char lead = at(i);
    if (lead >= 0x80) {
      const unsigned char trail = at(++i);
      const bool is_latin =
          follows_letter || (is_ascii_letter(trail) && is_ascii_letter(at(i + 1)));
      ++all;
      if (lead >= page.lead_min && lead <= page.lead_max && trail >= page.trail_min && !is_latin)
        ++usual;
    }
    follows_letter = is_ascii_letter(lead);
  }
  return is_mostly(usual, all);
}

// Does the decoded text look natural? Accented letters should be next to ASCII letters. Cyrillic
// letters should be next to each other, with a capital only at the start of a word.
bool has_usual_letters(const std::string& text) {
  std::u32string letters = U" ";
  for (std::size_t at = 0; at < text.size();) letters += next_character(text, at);
  letters += U' ';
  std::size_t usual = 0;
  std::size_t all = 0;
  for (std::size_t i = 1; i + 1 < letters.size(); ++i) {
    const char32_t c = letters[i];
    if (c < 0x80) continue;
    ++all;
    if (is_cyrillic(c) && c < U'а' && is_cyrillic(letters[i - 1]) && letters[i - 1] >= U'а')
      return false;
    const bool is_in_latin = is_ascii_letter(letters[i - 1]) || is_ascii_letter(letters[i + 1]);
    const bool is_in_cyrillic =
        is_cyrillic(letters[i - 1]) ? c >= U'а' : is_cyrillic(letters[i + 1]);
    const bool is_punctuation = c >= U'–' && c <= U'…';
    if (is_punctuation || (is_in_latin ? c >= U'À' && c <= U'ž' : is_cyrillic(c) && is_in_cyrillic))
      ++usual;
  }
  return is_mostly(usual, all);
}

const CodePage* code_page_named(const std::string& encoding) {
  for (const CodePage& page : code_pages)
    if (::strcasecmp(page.of_names, encoding.c_str()) == 0) return &page;
  return nullptr;
}

// Splits the text into words, each with its trailing separator. This is safe before the encoding is
// known, because no code page uses these separator bytes inside a multi-byte character.
std::vector<std::string> separated_words(const std::string& text) {
  std::vector<std::string> words(1);
  for (const char c : text) {
    words.back() += c;
    if (has(" /\n,;\"", std::string_view(&c, 1))) words.emplace_back();
  }
  return words;
}

// Is this word, although it is valid UTF-8, more likely to be in the double-byte code page `page`?
// For example, the bytes of a short name in GBK may happen to form two-byte characters of UTF-8.
bool is_utf8_by_chance(const std::string& word, const CodePage* page) {
  const auto begins_three_bytes = [](unsigned char c) { return c >= 0xE0; };
  return page != nullptr && page->lead_min != 0 && has_usual_pairs(word, *page) &&
         std::none_of(word.begin(), word.end(), begins_three_bytes);
}

}  // namespace

std::optional<std::string> to_utf8(std::string bytes, const std::string& encoding) {
  iconv_t converter = ::iconv_open("UTF-8", encoding.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
  std::string text(4 * bytes.size(), '\0');
  char* source = bytes.data();
  char* target = text.data();
  std::size_t unread = bytes.size();
  std::size_t room = text.size();
  ::iconv(converter, &source, &unread, &target, &room);
  // Flush: iconv may hold back a letter in case a combining accent follows.
  ::iconv(converter, nullptr, nullptr, &target, &room);
  ::iconv_close(converter);
  if (unread > 0) return std::nullopt;
  text.resize(text.size() - room);
  return text;
}

std::vector<TextReading> readings_of(const std::string& bytes, Saved saved,
                                     const std::vector<std::string>& known) {
  std::vector<TextReading> best;
  std::ptrdiff_t best_rank = 1;
  for (const CodePage& page : code_pages) {
    const char* const encoding = saved == Saved::names ? page.of_names : page.of_text;
    const std::string text = to_utf8(bytes, encoding).value_or("");
    if (text.empty()) continue;
    const auto is_revealed = [&](const std::string& word) {
      return !has(bytes, word) && has(text, word);
    };
    const bool is_usual =
        page.lead_min != 0 ? has_usual_pairs(bytes, page) : has_usual_letters(text);
    const auto rank =
        2 * std::count_if(known.begin(), known.end(), is_revealed) + (is_usual ? 1 : 0);
    if (rank < best_rank) continue;
    if (rank > best_rank) best.clear();
    best_rank = rank;
    const auto is_same = [&](const TextReading& other) { return other.text == text; };
    if (std::none_of(best.begin(), best.end(), is_same)) best.push_back({encoding, text});
  }
  return best;
}

std::string words_outside_utf8(const std::string& text) {
  std::string words;
  for (const std::string& word : separated_words(text))
    if (!is_valid_utf8(word)) words += word;
  return words;
}

std::string decoded_words(const std::string& text, const std::string& encoding) {
  const CodePage* const page = code_page_named(encoding);
  std::string decoded;
  for (const std::string& word : separated_words(text)) {
    const bool is_utf8 = is_valid_utf8(word) && !is_utf8_by_chance(word, page);
    decoded += is_utf8 ? word : to_utf8(word, encoding).value_or(word);
  }
  return decoded;
}

std::string choose_encoding(const std::string& bytes, Saved saved, const std::string& asked,
                            const std::string& source, const std::vector<std::string>& known) {
  constexpr std::size_t sample_bytes_max = 60;
  if (!asked.empty()) {
    const CodePage* const page = code_page_named(asked);
    std::string encoding = page != nullptr && saved == Saved::text ? page->of_text : asked;
    if (!to_utf8(bytes, encoding)) throw UsageError(say("class.encoding-wrong", source, asked));
    return encoding;
  }
  const std::vector<TextReading> readings = readings_of(bytes, saved, known);
  if (readings.size() == 1) return readings.front().encoding;
  std::string message = say("class.encoding-unknown", source);
  for (const TextReading& reading : readings) {
    const std::string sample = decoded_words(words_outside_utf8(bytes), reading.encoding);
    message += "\n  " + say("class.encoding-choice", reading.encoding,
                            cut_bytes(one_line(sample), sample_bytes_max));
  }
  throw UsageError(message);
}

}  // namespace grader
