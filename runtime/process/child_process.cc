#include "runtime/process/child_process.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <system_error>
#include <utility>

namespace octet {
namespace {

std::system_error system_error(int error, const std::string& attempt) {
  return {error, std::generic_category(), attempt};
}

struct Pipe {
  Descriptor read;
  Descriptor write;
};

/// Uses O_CLOEXEC so that children started by other threads don't inherit the pipe, which would
/// prevent the reader from seeing EOF until they also exit.
Pipe make_pipe() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) throw system_error(errno, "cannot create a pipe");
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

std::vector<char*> make_argv(const std::vector<std::string>& command) {
  std::vector<char*> all;
  for (const std::string& word : command) all.push_back(const_cast<char*>(word.c_str()));
  all.push_back(nullptr);
  return all;
}

bool redirect(Launch::Output to, int pipe, int dev_null, int number) {
  if (to == Launch::Output::inherit) return true;
  return dup2(to == Launch::Output::pipe ? pipe : dev_null, number) >= 0;
}

/// Runs in the child after the fork. Only system calls are allowed here, because another thread may
/// have held a lock during the fork. Returns only if the program cannot be started.
void exec_child(const Launch& launch, char* const* arguments, int pipe, pid_t parent) {
  prctl(PR_SET_PDEATHSIG, launch.parent_death_signal);
  if (getppid() != parent) _exit(0);  // the parent exited before prctl()
  if (launch.own_group) setpgid(0, 0);

  const int dev_null = open("/dev/null", O_WRONLY | O_CLOEXEC);
  if (dev_null < 0 || !redirect(launch.output, pipe, dev_null, STDOUT_FILENO) ||
      !redirect(launch.errors, pipe, dev_null, STDERR_FILENO)) {
    return;
  }

  launch.prepare();
  execvp(arguments[0], arguments);
}

}  // namespace

ChildProcess::ChildProcess(const Launch& launch) {
  const std::vector<char*> arguments = make_argv(launch.command);
  Pipe output = make_pipe();
  Pipe failure = make_pipe();  // closed by a successful exec; otherwise carries errno

  const pid_t parent = getpid();
  pid_ = fork();
  if (pid_ < 0) throw system_error(errno, "start " + launch.command[0]);
  if (pid_ == 0) {
    exec_child(launch, arguments.data(), output.write.number(), parent);
    const int error = errno;
    _exit(write(failure.write.number(), &error, sizeof error) == sizeof error ? 0 : 1);
  }

  failure.write.close();
  int error = 0;
  if (read(failure.read.number(), &error, sizeof error) > 0) {
    wait();
    throw system_error(error, "cannot run " + launch.command[0]);
  }

  const bool is_read =
      launch.output == Launch::Output::pipe || launch.errors == Launch::Output::pipe;
  if (is_read) output_ = std::move(output.read);
}

std::optional<std::string> ChildProcess::read_line() {
  std::array<char, 1U << 16> piece;
  std::size_t searched = consumed_;
  std::size_t end = 0;

  while ((end = buffer_.find('\n', searched)) == std::string::npos) {
    searched = buffer_.size();
    const ssize_t length = read(output_.number(), piece.data(), piece.size());
    if (length < 0 && errno == EINTR) continue;
    if (length <= 0) break;
    buffer_.erase(0, consumed_);
    searched -= std::exchange(consumed_, 0);
    buffer_.append(piece.data(), static_cast<std::size_t>(length));
  }

  if (end == std::string::npos && consumed_ == buffer_.size()) return std::nullopt;
  end = std::min(end, buffer_.size());  // the last line may have no line feed
  std::string line = buffer_.substr(consumed_, end - consumed_);
  consumed_ = std::min(end + 1, buffer_.size());
  return line;
}

bool ChildProcess::is_running() {
  return !exit_status_ && !reap(WNOHANG);
}

bool ChildProcess::signal(int number) {
  return is_running() && ::kill(pid_, number) == 0;
}

ExitStatus ChildProcess::wait() {
  while (!exit_status_) reap(0);
  return *exit_status_;
}

ExitStatus ChildProcess::kill() {
  signal(SIGKILL);
  return wait();
}

bool ChildProcess::reap(int options) {
  int status = 0;
  const pid_t ended = waitpid(pid_, &status, options);
  if (ended < 0 && errno != EINTR) throw system_error(errno, "cannot wait for a child process");
  if (ended != pid_) return false;
  exit_status_ = WIFSIGNALED(status) ? ExitStatus{.signal = WTERMSIG(status)}
                                     : ExitStatus{.exit_code = WEXITSTATUS(status)};
  return true;
}

}  // namespace octet
