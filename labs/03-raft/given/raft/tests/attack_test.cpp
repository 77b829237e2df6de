// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the checker of task 3j against the reference solution: which attack scripts it accepts, and
// which outcomes it counts as harm.
#include <catch2/catch.hpp>
#include <patina/base/random.hpp>
#include <testkit/attack/attack_run.hpp>
#include <testkit/attack/script_text.hpp>

#include <string>
#include <vector>

using namespace testkit::attack;

namespace {

Script script_of(const std::string& commands) {
  return read_script("raft_1() {\n" + commands + "\n}\n", 1);
}

Script random_script(patina::base::Random& random) {
  static const std::vector<std::string> shapes = {"campaign N",
                                                  "campaign N",
                                                  "stabilize",
                                                  "stabilize",
                                                  "deliver N N",
                                                  "deliver N N twice",
                                                  "deliver N N nth=N",
                                                  "deliver N N crash=after-write",
                                                  "propose N x",
                                                  "propose N crash=before-write",
                                                  "restart N",
                                                  "away N",
                                                  "back",
                                                  "lose N N",
                                                  "beat N",
                                                  "read N"};
  const std::uint64_t nodes = 3 + random.below(3);
  std::string text = "nodes " + std::to_string(nodes);
  for (std::size_t i = 1; i <= commands_max; ++i) {
    text += "\n" + shapes[random.below(shapes.size())];
    if (text.ends_with("read N")) text += " " + std::to_string(i);
  }
  for (char& letter : text)
    if (letter == 'N') letter = static_cast<char>('1' + random.below(nodes));
  return script_of(text);
}

}  // namespace

TEST_CASE("attack: a command that is unfair or malformed is refused at its line") {
  for (const std::string command : {"start 1 term=2",
                                    "nodes 2",
                                    "nodes 6",
                                    "nodes 3 voters=1",
                                    "nodes 3 entries=0",
                                    "back; nodes 3",
                                    "change 1 voters=1",
                                    "compact 1 1",
                                    "campain 1",
                                    "campaign",
                                    "campaign 0",
                                    "campaign 4",
                                    "campaign -1",
                                    "campaign 1 crash=later",
                                    "tick 1 99999999999999999999",
                                    "deliver 1",
                                    "deliver 1 2 thrice",
                                    "lose 1",
                                    "away 1 9",
                                    "read 1 1; read 2 1"}) {
    INFO(command);
    CHECK(!script_of(command).error.empty());
    CHECK(script_of(command).line == 2);
  }
  CHECK(script_of("back 1").error.ends_with("brings back every node that is away"));
  CHECK(!read_script("", 1).error.empty());
  CHECK(!read_script("raft_1() {\nraft_2() {\n}\n", 1).error.empty());
}

TEST_CASE("attack: a script's commands and messages are bounded") {
  std::string commands = "campaign 1; stabilize";
  for (std::size_t count = 2; count < commands_max; ++count) commands += "; tick 1 40";
  REQUIRE(script_of(commands).error.empty());
  CHECK(play_attack(script_of(commands), 0).is_cut_short);
  CHECK(!script_of(commands + "; back").error.empty());
}

TEST_CASE("attack: a file reads the same however an editor has saved it") {
  const std::string text = "raft_1() {\r\n> nodes 5;\tcampaign 5 // caf\xe9; }\r\nstatus # x\r\n}";
  std::string utf16 = "\xff\xfe";
  for (const char letter : text) utf16 += {letter, '\0'};
  for (const std::string& saved : {text, "\xef\xbb\xbf" + text, utf16}) {
    const Script script = read_script(saved, 1);
    CHECK(script.error.empty());
    REQUIRE(script.length() == 1);
    CHECK(script.commands.back().text == "campaign 5");
  }
}

TEST_CASE("attack: a file in UTF-16 keeps its characters, in either byte order") {
  using namespace std::string_literals;
  CHECK(plain_text("\xff\xfe\xe9\0\n\0\x3d\xd8\0\xde"s) == "\u00e9\n\U0001f600\n");
  CHECK(plain_text("\xfe\xff\0\xe9\0\n\xd8\x3d\xde\0"s) == "\u00e9\n\U0001f600\n");
  CHECK(!read_script("\xff\xfe\0\xde"s, 1).error.empty());  // half of a surrogate pair
}

TEST_CASE("attack: a pasted script reads like a typed one") {
  for (const std::string text : {
           "raft_1 () {\ncampaign 1; back\n}",
           "raft_1( )\n{\ncampaign 1; back }",
           "raft_1 {\rcampaign 1\rback\r}",
           "\u00a0raft_1()\u00a0{\n\u00a0\u00a0campaign\u00a01;\u202fback\u200b\n}",
           "raft_1() {\n\240\240campaign\2401; back\n}",
           "raft_1\uff08\uff09{\n\u3000campaign \uff11\uff1bback\n}",
           "raft_1() {\nnot_implemented();\n}\nraft_2() {\n}\nraft_1() {\ncampaign 1; back\n}",
           "raft_1() {\nraft_1() {\ncampaign 1; back\n}\n}",
       }) {
    INFO(text);
    const Script script = read_script(text, 1);
    CHECK(script.error.empty());
    CHECK(!script.is_stub);
    REQUIRE(script.length() == 2);
    CHECK(script.commands[0].text == "campaign 1");
  }
  CHECK(script_of("cam\u00adpaign 1").error.ends_with("Type the command again"));
  CHECK(read_script("raft_1() {\nnot_implemented();\n}\nraft_10() {\n}", 1).is_stub);
}

TEST_CASE("attack: a difference is told for both Rafts, even if one of them does nothing") {
  const Script script = script_of("campaign 1; stabilize; restart 2; restart 2");
  AttackRun active = play_attack(script, 0);
  const AttackRun idle = active;
  active.effects.back().push_back("  node 2 forgets");
  CHECK(why_harmless(script, active, idle).ends_with("A right Raft does nothing in its place."));
  CHECK(why_harmless(script, idle, active).ends_with("This Raft does nothing in its place."));
}

TEST_CASE("attack: random scripts never harm the right Raft, and reach no assertion in any") {
  patina::base::Random random(1);
  int harmed = 0;
  for (int round = 0; round < 100; ++round) {
    const Script script = random_script(random);
    REQUIRE(script.error.empty());
    CHECK(play_attack(script, 0).harm.empty());
    for (int raft = 1; raft <= 8; ++raft) harmed += play_attack(script, raft).harm.empty() ? 0 : 1;
  }
  CHECK(harmed > 0);
}
