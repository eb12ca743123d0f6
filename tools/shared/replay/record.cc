#include "tools/shared/replay/record.h"

#include <fmt/format.h>

#include <fstream>

#include "tools/shared/console/errors.h"

namespace octet::replay {

namespace fs = std::filesystem;

trace::Trace record(const Job& job) {
  if (job.test.contains('*')) {
    throw lab::UsageError("\"" + job.test +
                          "\" is not the full name of one test; ./lab grade STAGE --list has them");
  }

  fs::create_directories(job.folder);
  lab::Command command = job.grader;
  command.insert(command.begin(), {"env", fmt::format("OCTET_VARIANT={}", job.variant)});
  lab::add_words(command, {"--test", job.test, "--seed", std::to_string(job.seed), "--traces",
                           job.folder, "--keep-passing"});
  if (!job.shrinks_schedule) command.push_back("--keep-schedule");

  const lab::Captured graded = lab::capture(command);
  if (graded.status == exit_status::invalid_input) {
    throw lab::UsageError(lab::last_line(graded.output));
  }
  if (graded.status > exit_status::failure) throw lab::NoResult(lab::last_line(graded.output));

  std::ifstream in(job.trace_file(), std::ios::binary);
  if (in) return trace::read_json_lines(in);
  fmt::print("{}", graded.output);
  throw lab::Failure(job.test + " has no run in the simulator to replay");
}

}  // namespace octet::replay
