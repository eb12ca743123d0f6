#include "tools/student/watch/background_command.h"

#include <fmt/format.h>

#include <csignal>
#include <thread>

#include "runtime/read_file.h"
#include "runtime/terminal/capabilities.h"

namespace octet::watch {
namespace {

/// We use files rather than pipes, so that the command never has to wait for us.
Launch launch_in(const std::filesystem::path& folder, const lab::Command& command,
                 std::optional<Screen> room) {
  lab::Command words = {"env", "-u", "COLUMNS", "-u", "LINES", fmt::format("{}=1", watch_variable)};
  if (room) {
    words.push_back(fmt::format("COLUMNS={}", room->columns));
    words.push_back(fmt::format("LINES={}", room->rows));
  }

  lab::add_words(words, {"sh", "-c", R"(exec "$@" </dev/null >"$0/output" 2>"$0/errors")", folder});
  lab::add_words(words, command);
  return {.command = words, .own_group = true, .parent_death_signal = SIGTERM};
}

}  // namespace

BackgroundCommand::BackgroundCommand(const lab::Command& command, std::optional<Screen> room)
    : process_(launch_in(folder_.path(), command, room)) {}

/// Ninja needs a moment to stop its compilers, and the next build must not begin before then.
BackgroundCommand::~BackgroundCommand() {
  using namespace std::chrono_literals;
  if (!process_.is_running()) return;

  const pid_t group = -process_.pid();
  kill(group, SIGTERM);

  const auto deadline = std::chrono::steady_clock::now() + 1s;
  while (process_.is_running() || kill(group, 0) == 0) {
    if (std::chrono::steady_clock::now() > deadline) {
      kill(group, SIGKILL);
      return;
    }
    std::this_thread::sleep_for(5ms);
  }
}

std::optional<int> BackgroundCommand::status() {
  if (process_.is_running()) return std::nullopt;
  const ExitStatus ended = process_.wait();
  return ended.signal != 0 ? 128 + ended.signal : ended.exit_code;
}

std::string BackgroundCommand::output() const {
  return try_read_file(folder_.path() / "output").value_or("");
}

std::string BackgroundCommand::errors() const {
  return try_read_file(folder_.path() / "errors").value_or("");
}

}  // namespace octet::watch
