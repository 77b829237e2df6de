// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What can happen in a generated term.
//
// Interface:
//   TermPlayer player(source)
//   player.play(step)     throws Broken. A step is a seed, and fits any state of the term, so that
//                         every part of a term is a term. If it has no occasion, nothing happens
//   player.story()        what has happened, in numbered lines
//
// Thread rule: one thread.
#pragma once

#include <grader/tests/teaching/term_edits.hpp>
#include <grader/tests/teaching/term_run.hpp>

namespace grader::generated {

class TermPlayer {
 public:
  explicit TermPlayer(Source source) {
    world_.source = source;
    for (std::size_t learner = 0; learner < learner_count; ++learner)
      name_learner(world_, learner, first_names.at(learner));
  }

  void play(unsigned step) {
    dice_ = Dice(step);
    learner_ = dice_.among<std::size_t>({0, 0, 0, 0, 1, 1, 2});
    const std::size_t kind = dice_.below(100);
    if (world_.stored.empty() && kind >= 90) return convert();
    if (kind < 13 || world_.latest.empty()) return upload();
    if (kind < 19) return change_platform();
    if (kind < 22) return change_course();
    if (kind < 46 || world_.papers.empty()) return run_command();
    if (kind < 57) return give_points();
    if (kind < 78) return decide();
    if (kind < 82) return handle_sheet();
    if (kind < 88) return make_mistake();
    if (kind < 96) return use_gradebook();
    settle();
  }

  [[nodiscard]] const std::string& story() const { return story_; }

 private:
  static constexpr std::array<const char*, learner_count> first_names = {"Ada", "Ben", "Cleo"};

  void tell(const std::string& words) { story_ += fmt::format("{}. {}\n", ++lines_, words); }
  [[nodiscard]] std::string who() const { return first_names.at(learner_); }

  static std::string words_for(const Work& work) {
    constexpr std::array codes = {"good", "weak", "does not build", "breaks the grader"};
    return fmt::format("[{}, number {}, code {}, written {}{}{}{}]", first_names.at(work.learner),
                       work.number, codes.at(static_cast<std::size_t>(work.code)),
                       fmt::join(work.written, "/"), work.is_late ? ", late" : "",
                       work.is_draft ? ", draft" : "", work.is_stand_in ? ", stand-in" : "");
  }

  void convert() {
    const Work work{learner_, dice_.among({0, 999}), false, false, true};
    tell("An older release has graded " + words_for(work) + " with 17.");
    store(world_, work);
    Paper paper{blank_sheet("decisions-published.csv", scale_of(world_))};
    add_sheet_row(paper.sheet, world_.learners.at(learner_), stamp_of(world_, work), {});
    type_cell(world_, paper, work, "score", {1700});
    world_.taken.insert(paper.sheet.name);
    world_.papers[paper.sheet.name] = paper;
  }

  void upload() {
    Work& work = world_.latest[learner_];
    work.learner = learner_;
    work.number = world_.source == Source::numbered && !dice_.one_in(8) ? ++world_.last_number : 0;
    work.is_late = dice_.one_in(5);
    work.is_draft = dice_.one_in(10);
    work.code = dice_.among({Code::good, Code::weak});
    if (dice_.one_in(6)) work.code = dice_.among({Code::does_not_build, Code::breaks_the_grader});
    for (int& version : work.written)
      if (dice_.one_in(4)) version = 1 - version;
    tell("Upload " + words_for(work) + ".");
  }

  void change_platform() {
    if (!world_.latest.contains(learner_)) return;
    Work& work = world_.latest.at(learner_);
    if (work.is_late || work.is_draft) {
      tell(who() + (work.is_late ? " gets an extension." : " submits the draft."));
      (work.is_late ? work.is_late : work.is_draft) = false;
    } else if (world_.latest.size() > 1 && dice_.one_in(2)) {
      tell(who() + " drops out.");
      world_.latest.erase(learner_);
    } else if (world_.source != Source::plain_folder) {
      tell(who() + " changes their name.");
      name_learner(world_, learner_, fmt::format("{} {}", who(), lines_));
    }
  }

  void change_course() {
    const std::size_t kind = dice_.below(4);
    if (kind == 0) world_.lost_by_regrade = 3 - world_.lost_by_regrade;
    if (kind == 1) world_.test_points = 50 - world_.test_points;
    if (kind == 2) world_.parts["why.md"] = 30 - world_.parts["why.md"];
    if (kind == 3 && world_.parts.erase("how.md") == 0) world_.parts["how.md"] = 10;
    tell(fmt::format("The tests are now worth {}, and deduct {}. The parts are {}.",
                     world_.test_points, world_.lost_by_regrade, world_.parts));
  }

  Grades run_until_read(const Works& download, const RunOptions& options) {
    if (const std::optional<Grades> grades = run_class(world_, download, options)) return *grades;
    const bool is_scaled = dice_.one_in(2);
    tell(fmt::format("The run stops. The teacher {} the columns that it names, and runs again.",
                     is_scaled ? "corrects" : "clears"));
    correct_maxima(world_, is_scaled);
    return run_class(world_, download, options).value();
  }

  void run_command() {
    const bool is_old = !world_.downloads.empty() && dice_.one_in(6);
    const Works download = is_old ? dice_.one_of(world_.downloads) : world_.latest;
    const RunOptions options{dice_.among({"", "", "", "bob", "eve"}), !dice_.one_in(4),
                             dice_.one_in(10)};
    std::string words = is_old ? "Run on an old download:" : "Run:";
    for (const auto& [learner, work] : download) words += " " + words_for(work);
    tell(words + (options.grader.empty() ? "" : ", --sheet " + options.grader) +
         (options.has_gradebook ? ", with the gradebook" : "") +
         (options.is_stopped ? ", interrupted." : "."));
    run_until_read(download, options);
  }

  // Usually the learner's last upload.
  std::optional<Work> some_work() {
    std::vector<Work> works = world_.works_of(learner_);
    if (works.empty()) return std::nullopt;
    const auto last = world_.latest.find(learner_);
    const bool has_last =
        last != world_.latest.end() && std::ranges::count(works, last->second) > 0;
    return has_last && !dice_.one_in(3) ? last->second : dice_.one_of(works);
  }

  // Into any sheet that has the cell.
  void type(const Work& work, const std::string& column, const Meant& meant) {
    std::vector<Paper*> papers;
    for (auto& [name, paper] : world_.papers)
      if (cell_in(world_, paper.sheet, work, column) != nullptr) papers.push_back(&paper);
    if (papers.empty()) return;
    Paper& paper = *dice_.one_of(papers);
    type_cell(world_, paper, work, column, meant);
    tell(fmt::format("{}: {} of {} is {}.", paper.sheet.name, column, words_for(work),
                     *cell_in(world_, paper.sheet, work, column)));
  }

  void give_points() {
    const std::optional<Work> work = some_work();
    for (std::size_t i = 0; work && i < 2; ++i) {
      const int points = 1000 - 225 * work->written.at(i) - 100 * work->written.back();
      if (!dice_.one_in(8)) type(*work, written_names.at(i), {dice_.one_in(6) ? 0 : points});
    }
  }

  void decide() {
    const std::optional<Work> work = some_work();
    if (!work) return;
    const std::string column =
        dice_.among({"decision", "decision", "decision", "score", "adjust", "adjust", "remark"});
    Meant meant{dice_.among({accept_word, accept_word, ignore_word})};
    if (column == "score") meant = {dice_.among({0, 1235, 5000})};
    if (column == "adjust") meant = dice_.among<Meant>({{-1500}, {800}, {-10, true}, {50, true}});
    for (std::size_t left = dice_.among<std::size_t>({1, 1, 1, 2}); left > 0; --left) {
      type(*work, column, meant);
      meant.value = meant.value == accept_word ? ignore_word : accept_word;  // a second opinion
    }
  }

  void handle_sheet() {
    Paper& paper = dice_.one_of(world_.papers).second;
    const std::string name = paper.sheet.name;
    const std::size_t kind = dice_.below(6);
    if (kind == 0) {
      tell(name + " is deleted, and a copy is kept.");
      world_.copies[name] = paper;
      world_.papers.erase(name);
    } else if (kind == 1) {
      tell(name + " is sorted by its stamps.");
      std::sort(paper.sheet.table.begin() + 1, paper.sheet.table.end(),
                [](const CsvRow& a, const CsvRow& b) { return a.back() < b.back(); });
    } else if (kind == 2) {
      tell(name + ": the cells of " + who() + " are cleared.");
      clear_cells(world_, paper, [&](const Work& one, auto&) { return one.learner == learner_; });
    } else if (kind == 3 || world_.copies.empty()) {
      tell("An assistant takes a copy of " + name + ".");
      world_.copies[name] = paper;
    } else {
      const Paper& copy = dice_.one_of(world_.copies).second;
      tell("The old copy is saved as " + copy.sheet.name + ".");
      world_.papers[copy.sheet.name] = copy;
    }
  }

  // The teacher undoes each mistake after the run.
  void make_mistake() {
    Sheets sheets = sheets_of(world_);
    if (is_refused(world_, world_.latest, sheets)) return;
    if (dice_.one_in(8)) {
      Sheet& sheet = dice_.one_of(sheets);
      tell("For one run, " + sheet.name + " has a filled column \"bonus\".");
      for (CsvRow& row : sheet.table) row.emplace_back("2");
      sheet.table.front().back() = "bonus";
      demand(graded(world_, world_.latest, sheets).entries.unread.size() == 1,
             "sheets: other filled columns are named as unread");
    } else if (const std::string words = spoil(world_, sheets, dice_); !words.empty()) {
      tell("For one run, " + words + ".");
      demand(is_refused(world_, world_.latest, sheets), "sheets: a spoiled sheet stops the run");
    }
  }

  void use_gradebook() {
    const std::size_t kind = dice_.below(6);
    if (kind == 0) {
      tell("The log is deleted.");
      world_.log = ClassLog();
      world_.logged = {};
    } else if (kind == 1) {
      world_.gradebook.at(learner_) = dice_.among({"41.00", "12.35", "EX"});
      tell("On appeal, the platform gets " + world_.gradebook.at(learner_) + " for " + who() + ".");
    } else {
      tell(fmt::format("The teacher imports the grades {}.", world_.exported));
      for (const auto& [learner, grade] : world_.exported) world_.gradebook.at(learner) = grade;
    }
  }

  // The teacher types only where the grader says that the cell is.
  void settle() {
    tell("Run. The teacher chooses one upload of " + who() +
         ", fills in its cells, and runs again.");
    run_until_read(world_.latest, {});
    const std::optional<Work> chosen = some_work();
    if (!chosen) return;
    for (auto& [name, paper] : world_.papers)
      clear_cells(world_, paper, [&](const Work& one, auto&) { return one.learner == learner_; });
    const SheetEntries entries = graded(world_, world_.latest, sheets_of(world_)).entries;
    const char* const can_end = "invariant 7: editing sheets can end every wait";
    const auto fill = [&](const Work& work, const std::string& column, int value) {
      const std::string stamp = stamp_of(world_, work);
      demand(entries.rows.contains(stamp) && entries.rows.at(stamp).contains(column), can_end);
      Paper& paper = world_.papers.at(row_to_fill(entries, stamp, column).sheet);
      demand(type_cell(world_, paper, work, column, {value}), can_end);
    };
    for (const Work& work : world_.works_of(learner_))
      fill(work, "decision", work == *chosen ? accept_word : ignore_word);
    for (const auto& [part, max] : world_.parts) fill(*chosen, part, 650);
    if (chosen->code == Code::breaks_the_grader) fill(*chosen, "score", 2000);
    const std::optional<Grades> grades = run_class(world_, world_.latest, {"", true});
    demand(grades && grades->at(world_.learners.at(learner_).key), can_end);
  }

  World world_;
  Dice dice_{0};
  std::size_t learner_ = 0;  // whom the present step is about
  std::string story_;
  int lines_ = 0;
};

}  // namespace grader::generated
