#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/shared/lessons/page.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/project.h"

namespace octet::watch {

/// What we grade on every save: either a step of a lesson, or any other selection of tests.
struct Subject {
  lab::StageFolder stage;
  std::optional<lab::Part> part = {};
  lab::Command options = {};  // further options of ./lab grade

  std::vector<lab::Step> steps = {};  // of the part, if we follow them
  int step = 0;                       // counts from 1

  bool follows_steps() const { return !steps.empty(); }
  const lab::Step& current_step() const { return steps.at(step - 1); }

  /// The part's id, or else the stage's number.
  std::string name() const { return part ? part->id : std::to_string(stage.number); }
};

/// Returns the subject for a command line. Without a `step`, a part begins at its first unfinished
/// one. Throws UsageError if there is no such step.
Subject subject_for(const lab::Project& project, const lab::StageFolder& stage,
                    const std::optional<lab::Part>& part, std::optional<int> step,
                    const lab::Command& options);

/// Returns the step that ./lab suggests, or nullopt at the end of the student's path.
std::optional<Subject> suggested_subject(const lab::Project& project, const lab::Command& options);

/// Returns the step after `subject`, which may be in another part, or nullopt at the end.
std::optional<Subject> next_subject(const lab::Project& project, const Subject& subject);

/// Returns the step before `subject` or, before its first, the previous part on her route.
std::optional<Subject> previous_subject(const lab::Project& project, const Subject& subject);

/// Returns the arguments of ./lab that grade the subject, or only one `test` of it.
lab::Command grade_arguments(const lab::Project& project, const Subject& subject,
                             const std::string& test = "");

/// The folders in which a save can change the subject's result.
std::vector<std::filesystem::path> watched_folders(const lab::Project& project,
                                                   const Subject& subject);

}  // namespace octet::watch
