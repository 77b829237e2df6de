// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/engine/handout/update.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

namespace grader::update_clone_test {
namespace {

const std::string task_file = "labs/01-ownership/src/box.hpp";
const std::string my_body = "void make() noexcept { work(); }\n";

// Two git repositories: the course, and a learner's clone. The course has changed a task's contract
// since the clone was made.
struct Desk {
  Desk() {
    load_catalogue(PATINA_ROOT);
    folder.write("course/.gitignore", "/.grader/\n");
    folder.write("course/" + task_file, "// The old contract.\nvoid make() {}\n");
    folder.write("course/page", "1\n2\n3\n4\n5\n");
    folder.write("course/old/gone", "gone\n");
    sh("cd course && git init -qb main && git add -A && git commit -qm 1 && git clone -q . "
       "../mine");
    folder.write("course/" + task_file, "// The new contract.\nvoid make() {}\n");
    folder.write("course/page", "one\n2\n3\n4\n5\n");
    folder.write("course/new/tool", "new\n");
    sh("cd course && rm -r old && chmod +x new/tool && git add -A && git commit -qm 2");
  }

  std::string sh(const std::string& line) const {
    os::Command command;
    command.arguments = {"sh", "-ec", line};
    command.folder = folder.path();
    command.environment = {"GIT_CONFIG_GLOBAL=/dev/null", "GIT_AUTHOR_NAME=A",
                           "GIT_AUTHOR_EMAIL=a@b.example", "GIT_COMMITTER_NAME=A",
                           "GIT_COMMITTER_EMAIL=a@b.example"};
    const os::Completed done = os::run_process(command);
    INFO(line << "\n" << done.output);
    REQUIRE(done.status == 0);
    return done.output;
  }
  std::string in_mine(const std::string& line) const { return sh("cd mine; " + line); }
  void work() const { folder.write("mine/" + task_file, "// The old contract.\n" + my_body); }
  Update update(const std::string& from = "") const { return update_clone(folder / "mine", from); }

  // Runs an update that has to be refused, and returns its error message. Checks that the update
  // has changed no file and no commit.
  std::string refusal(const std::string& from = "") const {
    const std::string state = "git rev-parse HEAD; git status --short; git diff HEAD";
    const std::string before = in_mine(state);
    std::string sentence;
    try {
      update(from);
    } catch (const std::runtime_error& error) {
      sentence = error.what();
    }
    CHECK(in_mine(state) == before);
    return sentence;
  }

  void check_updated() const {
    CHECK(folder.read("mine/" + task_file) == "// The new contract.\n" + my_body);
    in_mine("test -x new/tool; test ! -e old; grep -q one page");
    in_mine("git merge-base --is-ancestor \"$(git -C ../course rev-parse HEAD)\" HEAD");
    const Update again = update();
    CHECK(again.changed + again.added + again.removed + again.conflicts.size() == 0);
  }

  TempFolder folder;
};

}  // namespace

TEST_CASE("update: a clone without edits is fast-forwarded") {
  const Desk desk;
  const Update done = desk.update();
  CHECK(std::vector{done.changed, done.added, done.removed} == std::vector<std::size_t>{2, 1, 1});
  CHECK(desk.in_mine("git rev-parse HEAD; git status --short") ==
        desk.sh("git -C course rev-parse HEAD"));
}

TEST_CASE("update: committed work gets the newer contract") {
  const Desk desk;
  desk.work();
  desk.in_mine("git commit -qam mine; git checkout -q --detach");
  const Update done = desk.update();
  CHECK(done.merged == std::vector{task_file});
  CHECK_FALSE(done.has_committed_work);
  CHECK(desk.in_mine("git status --short").empty());
  desk.check_updated();
}

TEST_CASE("update: staged and unstaged edits are committed, and added files are left alone") {
  const Desk desk;
  desk.in_mine("echo staged >" + task_file + "; git add -u; echo notes >notes; echo 6 >>page");
  desk.in_mine("git config user.useConfigOnly true; git config commit.gpgSign true");
  desk.work();
  const Update done = desk.update();
  CHECK(done.has_committed_work);
  CHECK(desk.in_mine("git show HEAD~2:" + task_file) == "staged\n");
  CHECK(read_text(done.backup / task_file) == "// The old contract.\n" + my_body);
  CHECK(desk.in_mine("git status --short; cat page") == "?? notes\none\n2\n3\n4\n5\n6\n");
  desk.check_updated();
}

TEST_CASE("update: the commit has the new files that the learner's code uses, and no others") {
  const Desk desk;
  const std::string src = "mine/labs/01-ownership/src/";
  desk.folder.write("mine/" + task_file, "#include \"my helper.hpp\"\n" + my_body);
  desk.folder.write(src + "my helper.hpp", "#include <parts/inner.inl>\n");
  desk.folder.write(src + "unit.cpp", "#include \"parts/../unit.hpp\"\n");
  for (const char* file : {"parts/inner.inl", "unit.hpp", "draft.hpp", "notes.txt"})
    desk.folder.write(src + file, "// mine\n");
  desk.update();
  CHECK(desk.sh("cd " + src + "; git ls-files --others") == "draft.hpp\nnotes.txt\n");
  CHECK(desk.sh("cd " + src + "; git ls-tree -r --name-only HEAD~1") ==
        "box.hpp\nmy helper.hpp\nparts/inner.inl\nunit.cpp\nunit.hpp\n");
}

TEST_CASE("update: a learner's file that is in the course's way goes into the backup") {
  const Desk desk;
  desk.work();
  desk.in_mine("echo mine >page; echo in the way >new");
  const Update done = desk.update();
  REQUIRE(done.conflicts.size() == 2);
  CHECK(desk.folder.read("mine/" + done.conflicts[0].other) == "mine\n");
  CHECK(desk.folder.read("mine/" + done.conflicts[1].other) == "in the way\n");
  desk.check_updated();
}

TEST_CASE("update: an edited file stays if the course removes it, or adds one of its name") {
  const Desk desk;
  const std::string helper = "labs/01-ownership/src/helper.hpp";
  desk.sh("cd course; echo theirs >" + helper + "; git add -A; git commit -qm 3");
  desk.in_mine("echo mine >old/gone; echo mine >" + helper);
  const Update done = desk.update();
  CHECK(desk.in_mine("cat old/gone " + helper) == "mine\nmine\n");
  REQUIRE(done.conflicts.size() == 1);
  CHECK(desk.folder.read("mine/" + done.conflicts[0].other) == "theirs\n");
}

TEST_CASE("update: a contract that `git pull -X ours` has left old is repaired") {
  const Desk desk;
  desk.work();
  desk.in_mine("git commit -qam mine; git pull -q --no-rebase --no-edit -X ours");
  REQUIRE(has(desk.folder.read("mine/" + task_file), "The old contract."));
  CHECK(desk.update().merged == std::vector{task_file});
  desk.check_updated();
}

TEST_CASE("update: without a course to fetch, nothing changes") {
  const Desk desk;
  desk.work();
  desk.in_mine("git remote set-url origin ../absent");
  CHECK(has(desk.refusal(), "no such folder"));
  desk.in_mine("git remote remove origin");
  CHECK(has(desk.refusal(), "no remote"));
  desk.sh("git init -q other; git -C other commit -q --allow-empty -m other");
  CHECK(has(desk.refusal((desk.folder / "other").string()), "no commit in common"));
  CHECK_THROWS_AS(update_clone(desk.folder / "course/new", ""), UsageError);
  desk.in_mine("git remote add origin ../other; git remote add upstream ../course");  // a fork
  desk.update();
  desk.check_updated();
}

TEST_CASE("update: a merge or a rebase in progress is left as it is") {
  const Desk desk;
  desk.work();
  desk.in_mine("git commit -qam mine; git pull -q --no-rebase || :");
  CHECK(has(desk.refusal(), "git merge --abort"));
  desk.in_mine("git merge --abort; git pull -q --rebase || :");
  CHECK(has(desk.refusal(), "git rebase --abort"));
  desk.in_mine("git rebase --abort");
  desk.update();
  desk.check_updated();
}

TEST_CASE("update: work is not committed where no branch would keep it") {
  const Desk desk;
  desk.work();
  desk.in_mine("git checkout -q --detach");
  CHECK(has(desk.refusal(), "git switch main"));
  desk.in_mine("git switch -q main");
  desk.update();
  desk.check_updated();
}

TEST_CASE("update: conflict markers that were committed are named") {
  const Desk desk;
  desk.work();
  desk.in_mine("git commit -qam mine; git pull -q --no-rebase || git commit -qam markers");
  CHECK(has(desk.refusal(), task_file + " has conflict markers"));
  desk.work();
  desk.update();
  desk.check_updated();
}

TEST_CASE("update: an update that was stopped is finished by the next one") {
  const Desk desk;
  desk.work();
  desk.in_mine("touch .git/index.lock");
  CHECK(has(desk.refusal(), "index.lock"));
  desk.in_mine("rm .git/index.lock");
  desk.update();
  desk.in_mine("git reset -q HEAD~1");  // as if it was killed before the merge commit
  SECTION("after the last file") {}
  SECTION("after some files") { desk.in_mine("git checkout -q page old"); }
  CHECK(desk.update().conflicts.empty());
  CHECK(desk.in_mine("git status --short").empty());
  desk.check_updated();
}

}  // namespace grader::update_clone_test
