#include "tools/student/watch/session.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "runtime/text/count_of.h"
#include "tools/shared/lessons/steps.h"
#include "tools/student/plan/route.h"
#include "tools/student/watch/browser.h"
#include "tools/student/watch/task.h"

namespace octet::watch {
namespace {

constexpr std::size_t max_places = 3;

std::string heading_of(const lab::Project& project, const Subject& subject) {
  if (!subject.follows_steps()) return command_line(grade_arguments(project, subject));
  return fmt::format("{}, step {} of {}: {}", subject.name(), subject.step, subject.steps.size(),
                     subject.current_step().title);
}

std::string progress_of(const lab::Project& project, const Subject& subject) {
  if (!subject.follows_steps()) return "";

  const std::vector<std::string> route = plan::route_of(project);
  const auto here = std::ranges::find(route, subject.name());
  if (here == route.end()) return "elective";
  return fmt::format("part {} of {}", here - route.begin() + 1, route.size());
}

std::string passed_status(const Subject& subject) {
  if (!subject.follows_steps()) return "All tests pass";
  if (subject.step == std::ssize(subject.steps)) {
    return fmt::format("Step {} passes, and {} is complete. Press n for the next part",
                       subject.step, subject.name());
  }
  return fmt::format("Step {} passes. Press n for the next step", subject.step);
}

std::string failed_status(const Subject& subject, const Result& result, bool is_one_test) {
  if (is_one_test) return "The same test still fails";

  const lab::TestResult* const failure = result.failure();
  for (int step = 1; failure != nullptr && step < subject.step; ++step) {
    if (std::ranges::contains(subject.steps[step - 1].tests, failure->name)) {
      return fmt::format("A test of step {} fails", step);
    }
  }

  const std::size_t failed = result.grade.failed_tests().size();
  return fmt::format("{} of {} {}", failed, count_of(result.grade.tests.size(), "test"),
                     failed == 1 ? "fails" : "fail");
}

}  // namespace

Session::Session(const lab::Project& project, Subject subject) : project_(project) {
  move_to(std::move(subject));
}

void Session::update(std::optional<Screen> room) {
  room_ = room;
  const bool has_saved = saves_->poll();
  if (has_saved) view_.is_task_new = false;
  if (has_saved || needs_round_) begin_round();

  if (const std::optional<int> status = grading_ ? grading_->status() : std::nullopt) {
    finish_grading(*status);
  }
  if (const std::optional<int> status = sheet_command_ ? sheet_command_->status() : std::nullopt) {
    finish_sheet(*status);
  }

  const std::optional<BackgroundCommand>& busy = grading_ ? grading_ : sheet_command_;
  view_.activity = busy ? build_progress(busy->errors()) : "";
}

void Session::press(char key) {
  const std::optional<Sheet> covered = view_.sheet;
  if (key == escape_key || key == '\n') {
    close_sheet();
    if (key == escape_key || covered) return;
  }

  if (key == 'g' || key == '\n') {
    failed_test_.clear();
    needs_round_ = true;
    view_.is_task_new = false;
  } else if (key == 'n') {
    go_forward();
  } else if (key == 'p') {
    if (const auto previous = previous_subject(project_, subject_)) move_to(*previous);
  } else if (needs_result(key) && !result_) {
    close_sheet();
    waiting_key_ = key;
    view_.sheet = {.command = "", .text = "Waiting for the result...\n"};
  } else if (const std::optional<Action> action = action_for(key, project_, subject_, result_)) {
    perform(*action);
    is_sheet_about_result_ = needs_result(key);
    asking_key_ = key;
  }
}

void Session::answer(const std::string& text) {
  view_.question.clear();
  if (result_) perform(action_for(asking_key_, project_, subject_, result_, text).value());
}

void Session::move_to(Subject subject) {
  grading_.reset();
  close_sheet();

  subject_ = std::move(subject);
  saves_.emplace(watched_folders(project_, subject_));
  failed_test_.clear();
  result_.reset();
  needs_round_ = true;

  view_ = {};
  view_.heading = heading_of(project_, subject_);
  view_.progress = progress_of(project_, subject_);
  if (subject_.follows_steps()) view_.task = subject_.current_step().text;
}

/// Withdraws everything that we have said about the previous save.
void Session::begin_round() {
  needs_round_ = false;
  result_.reset();
  if (is_sheet_about_result_) close_sheet();

  view_.status = "Grading...";
  view_.tone = Tone::normal;
  view_.report.clear();
  show_task();

  start_grading(failed_test_);
}

void Session::start_grading(const std::string& only_test) {
  grading_.reset();
  remove(folder_.path() / "results.json");
  remove(lab::broken_build_file(project_));

  lab::Command arguments = grade_arguments(project_, subject_, only_test);
  lab::add_words(arguments, {"--json", folder_.path() / "results.json"});
  is_one_test_ = !only_test.empty();
  grading_.emplace(launcher_with(arguments), room_);
}

void Session::finish_grading(int status) {
  // The run may have read a save that we haven't noticed yet, or missed one.
  if (saves_->poll_now()) {
    view_.is_task_new = false;
    begin_round();
    return;
  }

  const Result result = result_of({.status = status,
                                   .output = grading_->output(),
                                   .errors = grading_->errors(),
                                   .grade = lab::read_grade(folder_.path() / "results.json"),
                                   .broken_build = lab::find_broken_build(project_)});
  grading_.reset();

  if (result.kind != Result::Kind::broken) {
    failed_test_ = result.failure() != nullptr ? result.failure()->name : "";
    if (is_one_test_ && failed_test_.empty()) {
      start_grading("");
      return;
    }
  }

  result_ = result;
  show_result();
  if (waiting_key_ != 0) press(std::exchange(waiting_key_, 0));
}

void Session::show_result() {
  view_.report = result_->report;
  view_.tone = Tone::bad;
  show_task();

  switch (result_->kind) {
    case Result::Kind::passed:
      view_.status = passed_status(subject_);
      view_.tone = Tone::good;
      break;
    case Result::Kind::unwritten:
      view_.status = "Not written yet. Replace YOUR_CODE_HERE, and save";
      view_.tone = Tone::strong;
      break;
    case Result::Kind::failed:
      view_.status = failed_status(subject_, *result_, is_one_test_);
      break;
    case Result::Kind::broken:
      view_.status = "Your code does not compile";
      break;
    case Result::Kind::no_result:
      view_.status = "No result";
      break;
  }
}

/// A report needs the room, so beside one we name a single place and nothing to read.
void Session::show_task() {
  const auto is = [&](Result::Kind kind) { return result_ && result_->kind == kind; };
  const bool has_report =
      !view_.is_task_new && (is(Result::Kind::failed) || is(Result::Kind::broken));
  view_.pointers.clear();
  if (is(Result::Kind::passed)) return;

  std::vector<std::string> places = result_ ? result_->places : std::vector<std::string>();
  if (places.empty() && subject_.follows_steps()) places = places_to_edit(subject_);
  std::erase(places, "");
  for (const std::string& place : places | std::views::take(has_report ? 1 : max_places)) {
    view_.pointers += fmt::format("{:6}{}\n", view_.pointers.empty() ? "edit" : "", place);
  }

  if (has_report || !subject_.follows_steps()) return;
  const std::vector<Passage> passages = passages_for(subject_);
  if (passages.empty()) return;
  view_.pointers += fmt::format("read  {} (press c)\n",
                                fmt::join(passages | std::views::transform(&Passage::title), "; "));
}

void Session::go_forward() {
  if (!subject_.follows_steps()) return;

  if (const std::optional<Subject> next = next_subject(project_, subject_)) {
    move_to(*next);
    view_.is_task_new = true;
    return;
  }
  perform({.text = "No part follows on your path. If your course releases another stage, pull it "
                   "and start ./lab watch again.\n"});
}

void Session::perform(const Action& action) {
  view_.question = action.question;
  if (action.arguments.empty() && !action.text) return;

  sheet_command_.reset();
  waiting_key_ = 0;
  opens_browser_ = action.opens_browser;
  view_.sheet = {.command = action.arguments.empty() ? "" : command_line(action.arguments),
                 .text = action.text.value_or("Running...\n")};
  if (!action.text) sheet_command_.emplace(launcher_with(action.arguments), room_);
}

void Session::finish_sheet(int status) {
  const std::string output = sheet_command_->output();
  const std::string page = opens_browser_ && status == 0 ? open_in_browser(output) : "";
  view_.sheet->text = (page.empty() ? output : page) + without_progress(sheet_command_->errors());
  sheet_command_.reset();
}

void Session::close_sheet() {
  sheet_command_.reset();
  view_.sheet.reset();
  view_.question.clear();
  is_sheet_about_result_ = false;
  waiting_key_ = 0;
}

lab::Command Session::launcher_with(const lab::Command& arguments) const {
  lab::Command command = {project_.root() / "lab"};
  lab::add_words(command, arguments);
  return command;
}

}  // namespace octet::watch
