// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What nodes send each other, and write to their logs: whatever can be read can be written, and is
// the same again.
#include "fuzz.hpp"

#include <patina/cluster/codec.hpp>
#include <patina/cluster/command.hpp>
#include <patina/cluster/frame.hpp>
#include <patina/cluster/log_record.hpp>
#include <patina/codecs/question_codecs.hpp>
#include <patina/storage/batch.hpp>
#include <server/net/hello.hpp>

#include <optional>
#include <string>
#include <utility>
#include <variant>

using namespace patina::cluster;

namespace {

// A number may be written in several ways, so the bytes are compared after one more turn.
template <class Read, class Write>
void go_round(std::string_view bytes, Read read, Write write) {
  const auto first = read(bytes);
  if (!first) return;
  const auto once = write(*first);
  const auto second = read(once);
  demand(second.has_value());
  demand(write(*second) == once);
}

template <class T>
void go_round(std::string_view bytes) {
  go_round(
      bytes, [](std::string_view some) { return from_bytes<T>(some); },
      [](const T& value) { return to_bytes(value); });
}

std::optional<patina::raft::Message> read_message(std::string_view bytes) {
  ByteReader reader(bytes);
  patina::raft::Message message = get_message(reader);
  if (!reader.is_whole()) return std::nullopt;
  return message;
}
std::string write_message(const patina::raft::Message& message) {
  ByteWriter writer;
  put(writer, message);
  return std::move(writer).take();
}

void read_payload(std::string_view bytes) {
  go_round<Question>(bytes);
  go_round<Reply>(bytes);
  const auto reply = from_bytes<Reply>(bytes);
  if (const auto* const trouble = reply ? std::get_if<Trouble>(&*reply) : nullptr)
    demand(!name_of(trouble->kind).empty());
}

}  // namespace

void fuzz(std::string_view bytes) {
  if (bytes.empty()) return;
  const char kind = bytes.front();
  bytes.remove_prefix(1);
  switch (kind & 7) {
    case 0:
      go_round(
          bytes, [](std::string_view some) { return decode(some); },
          [](const Frame& frame) { return encode(frame); });
      break;
    case 1:
      static_cast<void>(objection(decode_hello(bytes), {"patina", patina::raft::NodeId{1}}));
      break;
    case 2:
      go_round(
          bytes, [](std::string_view some) { return decode_record(some); },
          [](const LogRecord& record) { return encode_record(record); });
      break;
    case 3:
      go_round(
          bytes, [](std::string_view some) { return patina::storage::decode_batch(some); },
          [](const patina::storage::Batch& batch) { return patina::storage::encode(batch); });
      break;
    case 4:
      go_round(
          bytes,
          [](std::string_view some) {
            return decode_command(patina::raft::Bytes(std::string(some)));
          },
          [](const Command& command) { return std::string(encode(command).view()); });
      break;
    case 5:
      go_round(bytes, read_message, write_message);
      break;
    default:
      read_payload(bytes);
  }
}
