// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/raft/noted_kv.hpp>

#include <patina/kv/command.hpp>
#include <testkit/noted_call.hpp>

#include <string>

namespace testkit {

// Prints bytes as a key-value answer or command, if they decode as one.
static void write_note(NoteText& text, const patina::raft::Bytes& bytes) {
  if (const auto answer = patina::kv::decode<patina::kv::Answer>(bytes)) {
    text.words += name_of(answer->outcome);
    if (!answer->value.empty()) text.add(" ", answer->value);
    if (answer->client != patina::kv::ClientId{}) text.add(", client ", answer->client);
  } else if (const auto command = patina::kv::decode<patina::kv::Command>(bytes)) {
    text.words += name_of(command->operation);
    if (command->operation == patina::kv::Operation::open) return;
    text.add(" ", command->key);
    if (!command->expected.empty()) text.add(" from ", command->expected, " to");
    if (!command->value.empty()) text.add(" ", command->value);
    text.add(", client ", command->client, ", serial ", command->serial);
  } else {
    text.add("the bytes ", std::string(bytes.view()));
  }
}

patina::raft::Bytes kv::noted_apply(patina::raft::StateMachine& machine, patina::raft::Index index,
                                    const patina::raft::Bytes& command) {
  return noted_call([&] { return machine.apply(index, command); }, "apply(", index, ", ", command,
                    ")");
}

patina::raft::Bytes kv::noted_query(const patina::raft::StateMachine& machine,
                                    const patina::raft::Bytes& question) {
  return noted_call([&] { return machine.query(question); }, "query(", question, ")");
}

}  // namespace testkit
