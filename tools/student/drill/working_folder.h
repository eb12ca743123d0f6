#pragma once

#include "tools/shared/grading/grader_program.h"
#include "tools/shared/grading/grades.h"
#include "tools/student/drill/drills.h"

/// Manages each stage's open drill, which the build finds through the symlink STAGE/drill.
namespace octet::drill {

/// Writes the faulty code and its incident report into a new folder, which appears atomically.
void write_drill(const lab::StageFolder& stage, const lab::Part& part, const Drill& drill,
                 const std::filesystem::path& folder);

/// Writes `sources` into `folder`, skipping unchanged files to avoid recompiling them.
void write_sources(const variants::Sources& sources, const std::filesystem::path& folder);

/// Points the symlink at `folder`, adjusting timestamps so that only files that differ from the
/// previous drill will be recompiled.
void open_drill(const lab::Project& project, const lab::StageFolder& stage,
                const std::filesystem::path& folder);

/// Builds the tests of `part`, or the student's own tests if it is my_tests_id, against `sources`
/// from sources_with_all(). This borrows the drill symlink and afterward reopens any open drill.
lab::GraderProgram build_variants(const lab::Project& project, const lab::StageFolder& stage,
                                  const variants::Sources& sources, const std::string& part);

/// Grades variant `number`, where 0 is our solution, using the tests that match the given patterns.
lab::Grade grade_variant(const lab::GraderProgram& grader, int number, const lab::Command& tests);

}  // namespace octet::drill
