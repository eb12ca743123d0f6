#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/shared/grading/grader_run.h"
#include "tools/student/quiz/sheet.h"

/// Questions about a solution, made from the runs of graded tests that it passes.
namespace octet::quiz {

/// Reruns some short tests from `grade` with `seed` and returns a few questions per part. We prefer
/// situations that occur in few tests, since those are likely to be the point of the test. The
/// solution runs only inside `grader`, which means that sealed grading still applies.
std::vector<Question> make_questions(lab::Command grader, const lab::StageFolder& stage,
                                     const lab::Grade& grade, std::uint64_t seed);

/// Draws the questions for one student, from as many parts as possible.
std::vector<Question> draw(std::vector<Question> all, std::size_t count,
                           const std::string& student);

}  // namespace octet::quiz
