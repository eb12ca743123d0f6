#include "tools/project/sealed.h"

#include <fmt/format.h>
#include <unistd.h>

#include "tools/jail/jail.h"
#include "tools/project/errors.h"

namespace octet::lab {

Command sealed_grader(const StageFolder& stage, const std::filesystem::path& judge,
                      const std::filesystem::path& worker,
                      const std::vector<std::string>& environment) {
  Command command = {judge};
  jail::Jail jail{.readable = {worker},
                  .shares_files = stage.files,
                  .environment = environment,
                  .max_wall_seconds = 7200,  // on a busy machine; the test stops what hangs
                  .best_effort = !jail::weakness().empty(),
                  .quiet = true};
  jail.max_file_mb = stage.files ? 256 : 0;  // tests may have more data than memory
  if (stage.sockets) {
    jail.sockets = jail.same_network = true;  // each test has a network of its own
    jail.max_tasks = 256;                     // a server may have a thread for each client
  }
  for (const std::string& word : jail::jailed({worker}, jail))
    command.push_back("--worker=" + word);
  return command;
}

void check_jail() {
  const std::string& weakness = jail::weakness();
  if (weakness.empty()) return;
  if (capture(jail::jailed({"true"}, {.best_effort = true})).status != 0) throw NoResult(weakness);
  // A solution that root starts becomes another user.
  if (geteuid() != 0) {
    throw NoResult(fmt::format(
        "{}, so it could change its grade: run this as root, or without sealing", weakness));
  }
  fmt::print(stderr, "{}\n", weakness);
}

}  // namespace octet::lab
