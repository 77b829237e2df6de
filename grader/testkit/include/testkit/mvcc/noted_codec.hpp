// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's encoders and decoders (4a), so that a failure report shows each call with its
// bytes (testkit/noted_call.hpp). A test selects the wrappers with using-declarations.
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <testkit/mvcc/note_words.hpp>

#include <string>
#include <string_view>

namespace testkit {

inline void write_note(NoteText& text, const patina::mvcc::VersionKey& version) {
  text.add(version.key, " at ", version.at.value());
}

namespace noted_codec {

inline constexpr auto encode_key = [](std::string_view key) {
  return noted_call([&] { return patina::mvcc::encode_key(key); }, "encode_key(", std::string(key),
                    ")");
};

inline constexpr auto decode_key = [](std::string_view bytes) {
  return noted_call([&] { return patina::mvcc::decode_key(bytes); }, "decode_key(",
                    std::string(bytes), ")");
};

inline constexpr auto encode_version = [](std::string_view key, patina::mvcc::Timestamp at) {
  return noted_call([&] { return patina::mvcc::encode_version(key, at); }, "encode_version(",
                    std::string(key), ", ", at.value(), ")");
};

inline constexpr auto decode_version = [](std::string_view bytes) {
  return noted_call([&] { return patina::mvcc::decode_version(bytes); }, "decode_version(",
                    std::string(bytes), ")");
};

inline constexpr auto encode = [](const auto& lock_or_record) {
  return noted_call([&] { return patina::mvcc::encode(lock_or_record); }, "encode(", lock_or_record,
                    ")");
};

inline constexpr auto decode_lock = [](std::string_view bytes) {
  return noted_call([&] { return patina::mvcc::decode_lock(bytes); }, "decode_lock(",
                    std::string(bytes), ")");
};

inline constexpr auto decode_record = [](std::string_view bytes) {
  return noted_call([&] { return patina::mvcc::decode_record(bytes); }, "decode_record(",
                    std::string(bytes), ")");
};

}  // namespace noted_codec
}  // namespace testkit
