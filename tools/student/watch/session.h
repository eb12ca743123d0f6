#pragma once

#include <memory>
#include <optional>
#include <string>

#include "runtime/temporary_folder.h"
#include "runtime/terminal/screen.h"
#include "tools/student/watch/background_command.h"
#include "tools/student/watch/keys.h"
#include "tools/student/watch/result.h"
#include "tools/student/watch/saves.h"
#include "tools/student/watch/subject.h"
#include "tools/student/watch/view.h"

namespace octet::watch {

/// Grades a subject after every save, and responds to keys. It never blocks for long.
class Session {
 public:
  Session(const lab::Project& project, Subject subject);

  /// Notices saves and finished commands. Reports will be fitted to `room`, if there is one.
  void update(std::optional<Screen> room);

  void press(char key);

  /// Completes the key that has asked the view's question.
  void answer(const std::string& text);

  const View& view() const { return view_; }

 private:
  void move_to(Subject subject);
  void begin_round();
  void start_grading(const std::string& only_test);
  void finish_grading(int status);
  void show_result();
  void show_task();

  void go_forward();
  void perform(const Action& action);
  void finish_sheet(int status);
  void close_sheet();

  lab::Command launcher_with(const lab::Command& arguments) const;

  const lab::Project& project_;
  Subject subject_;
  std::optional<Saves> saves_;
  std::optional<Screen> room_;
  View view_;

  TemporaryFolder folder_;                    // for the results of ./lab grade
  std::optional<BackgroundCommand> grading_;  // the run in progress
  bool needs_round_ = false;
  bool is_one_test_ = false;      // the latest run has repeated only `failed_test_`
  std::string failed_test_;       // runs first, since it gives the quickest answer
  std::optional<Result> result_;  // of the files as they are now

  std::optional<BackgroundCommand> sheet_command_;
  bool is_sheet_about_result_ = false;
  bool opens_browser_ = false;
  char waiting_key_ = 0;  // needs the result that we don't have yet
  char asking_key_ = 0;   // needs an answer
};

}  // namespace octet::watch
