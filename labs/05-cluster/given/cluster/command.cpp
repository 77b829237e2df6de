// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/cluster/command.hpp>

namespace patina::cluster {

raft::Bytes encode(const Command& command) {
  storage::ByteWriter writer;
  writer.number(command.epoch.value());
  writer.byte(static_cast<std::uint8_t>(command.what.index()));
  if (const auto* write = std::get_if<WriteRows>(&command.what)) {
    writer.text(storage::encode(write->batch));
  } else {
    const auto& divide = std::get<Divide>(command.what);
    writer.text(divide.at);
    writer.number(divide.right.value());
  }
  return raft::Bytes(std::move(writer).take());
}

std::optional<Command> decode_command(const raft::Bytes& bytes) {
  storage::ByteReader reader(bytes.view());
  Command command{Epoch{reader.number()}, {}};
  if (reader.byte() == 0) {
    std::optional<storage::Batch> batch = storage::decode_batch(reader.text());
    if (!batch) return std::nullopt;
    command.what = WriteRows{std::move(*batch)};
  } else {
    Divide divide{std::string(reader.text()), {}};
    divide.right = GroupId{reader.number()};
    command.what = std::move(divide);
  }
  if (!reader.is_whole() || !reader.is_at_end()) return std::nullopt;
  return command;
}

}  // namespace patina::cluster
