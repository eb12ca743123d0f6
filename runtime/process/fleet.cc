#include "runtime/process/fleet.h"

#include <sched.h>
#include <sys/mman.h>
#include <unistd.h>

#include <asio/co_spawn.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <fstream>
#include <stdexcept>
#include <system_error>
#include <thread>
#include <utility>

#include "runtime/tcp/spawn.h"
#include "runtime/text/lines.h"

namespace octet {
namespace {

using Clock = std::chrono::steady_clock;

/// Logs go to an anonymous file because an unread pipe would eventually block the program.
Descriptor make_log() {
  Descriptor log(memfd_create("log", MFD_CLOEXEC));
  if (log.is_open()) return log;
  throw std::system_error(errno, std::generic_category(), "cannot create a log file");
}

bool accepts_connections(std::uint16_t port) {
  asio::io_context io;
  asio::ip::tcp::socket socket(io);
  asio::error_code refused;
  socket.connect({asio::ip::address_v4::loopback(), port}, refused);
  return !refused;
}

}  // namespace

struct Fleet::Program {
  explicit Program(const Launch& launch, Descriptor kept = {})
      : log(std::move(kept)), process(launch) {}
  ~Program() { signal(SIGKILL); }

  bool signal(int number) {
    return process.is_running() && ::kill(-process.pid(), number) == 0;  // whole process group
  }

  std::string exit_reason() {
    std::ifstream lines("/proc/self/fd/" + std::to_string(log.number()));
    std::string last;
    for (std::string line; std::getline(lines, line);) {
      if (!line.empty()) last = line;
    }
    return last.empty() ? to_string(process.wait()) : last;
  }

  Descriptor log;  // not open if a listener reads the output
  ChildProcess process;
};

std::string to_string(const ExitStatus& status) {
  return status.signal != 0 ? "signal " + std::to_string(status.signal)
                            : "exit code " + std::to_string(status.exit_code);
}

void Fleet::start(const std::string& name, const Command& command) {
  Descriptor log = make_log();
  const Launch launch{.command = command,
                      .output = Launch::Output::discard,
                      .errors = Launch::Output::discard,
                      .own_group = true,
                      .prepare = [&, file = log.number()] {
                        dup2(file, STDERR_FILENO);
                        enter_host(name);
                      }};
  programs_[name] = std::make_shared<Program>(launch, std::move(log));
}

void Fleet::start(const std::string& name, const Command& command, const Listener& listener) {
  const Launch launch{.command = command,
                      .output = listener.output,
                      .errors = Launch::Output::pipe,
                      .own_group = true,
                      .prepare = [&] {
                        listener.prepare();
                        enter_host(name);
                      }};
  const auto program = std::make_shared<Program>(launch);
  programs_[name] = program;
  asio::co_spawn(listener.io, listen(program, program->process.take_output(), listener),
                 tcp::rethrow);
}

/// Forwards output until EOF and then polls for the exit, which can come much later (as with
/// PostgreSQL). The weak pointer expires if the program is killed or replaced.
asio::awaitable<void> Fleet::listen(std::weak_ptr<Program> program, Descriptor output,
                                    Listener listener) {
  asio::posix::stream_descriptor pipe(listener.io, output.release());
  co_await each_line(pipe, listener.on_line);

  asio::steady_timer pause(listener.io);
  while (!program.expired()) {
    // Don't hold this reference across the wait, since kill() relies on the destructor.
    if (const auto running = program.lock(); !running->process.is_running()) {
      listener.on_end(running->process.wait());
      co_return;
    }
    pause.expires_after(std::chrono::milliseconds(20));
    co_await pause.async_wait(asio::use_awaitable);
  }
}

void Fleet::wait_for(std::uint16_t port) {
  const auto deadline = Clock::now() + std::chrono::seconds(30);
  while (!accepts_connections(port)) {
    check();
    if (Clock::now() > deadline) {
      throw std::runtime_error("no program listens on port " + std::to_string(port));
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
}

bool Fleet::is_up(const std::string& name) const {
  const auto program = programs_.find(name);
  return program != programs_.end() && program->second->process.is_running();
}

bool Fleet::kill(const std::string& name) {
  return is_up(name) && programs_.erase(name) > 0;
}

void Fleet::stop(const std::string& name) {
  ChildProcess& process = programs_.at(name)->process;
  process.signal(SIGTERM);
  process.wait();
  programs_.erase(name);
}

void Fleet::check() const {
  for (const auto& [name, program] : programs_) {
    if (program->process.is_running() || program->process.wait().signal == SIGKILL) continue;
    throw std::runtime_error(name + " has ended: " + program->exit_reason());
  }
}

pid_t Fleet::pid(const std::string& name) const {
  return programs_.at(name)->process.pid();
}

bool Fleet::signal(const std::string& name, int number) {
  const auto program = programs_.find(name);
  return program != programs_.end() && program->second->signal(number);
}

/// Runs in the child, exiting on failure rather than exposing ports on the machine's real network.
void Fleet::enter_host(const std::string& name) const {
  const auto host = hosts_.find(name);
  if (host != hosts_.end() && setns(host->second, CLONE_NEWNET) != 0) _exit(1);
}

}  // namespace octet
