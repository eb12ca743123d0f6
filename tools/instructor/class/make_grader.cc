#include <memory>

#include "tools/instructor/class/class_run.h"
#include "tools/shared/grading/sealed.h"

namespace octet::classroom {

Grader make_grader(const lab::Project& project, const Job& job, const lab::StageFolder& stage) {
  if (job.grader) return job.grader;

  const auto compiler =
      std::make_shared<const lab::SubmissionCompiler>(project, stage, job.is_sealed);
  if (job.is_sealed) {
    lab::check_jail(job.accepts_weak_jail);
    std::vector<std::filesystem::path> secrets = job.sources;
    secrets.insert(secrets.end(), {job.out(), job.root, job.assignment.exam_key});
    lab::check_hidden(project, stage, secrets);
  }
  return [compiler, stage](const Attempt& attempt, const GradingOptions& options) {
    return grade_attempt(*compiler, stage, attempt, options);
  };
}

}  // namespace octet::classroom
