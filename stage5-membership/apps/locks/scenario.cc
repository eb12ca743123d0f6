#include "stage5-membership/apps/locks/scenario.h"

#include <fmt/format.h>

#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>

#include "runtime/process/ports.h"

namespace octet::locks::demo {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr auto timeout = 60s;  // for each event of the scenario

}  // namespace

Scenario::Scenario(asio::io_context& io, const std::string& service, const std::string& program,
                   bool has_fence)
    : io_(io),
      service_(service),
      program_(program),
      servers_(service, program),
      port_(free_port()),
      file_(io, {asio::ip::address_v4::loopback(), port_}, folder_.path() / "file", has_fence) {
  file_.on_read = [this](const std::string& worker) { on_read(worker); };
  file_.on_append = [this](const Line& line, bool is_written) { on_append(line, is_written); };
}

asio::awaitable<void> Scenario::run() {
  co_await leader();
  log(fmt::format("three servers of {} are ready", service_));
  for (const char* const worker : {"Ann", "Bob", "Cem"}) start(worker);

  co_await wait_for_lines(4);
  const std::size_t leading = co_await leader();
  servers_.kill(leading);
  log(fmt::format("server {}, the leader, is killed", leading));

  co_await wait_for_lines(4);
  to_pause_ = "Bob";
  co_await wait_until([this] { return to_pause_.empty(); }, "Bob never acquired the lock");
  co_await wait_for_lines(2);  // by now Bob's lease has expired and the lock has moved on

  log("Bob continues");
  workers_.resume("Bob");
  co_await wait_until([this] { return writer_ == "Bob"; }, "Bob never tried to write his line");
}

asio::awaitable<std::size_t> Scenario::leader() {
  std::optional<std::size_t> found;
  co_await wait_until([&] { return (found = servers_.leader()).has_value(); },
                      "timed out waiting for the lock servers to elect a leader");
  co_return *found;
}

void Scenario::start(const std::string& worker) {
  std::vector<std::string> command = {program_,    "worker", "--name",
                                      worker,      "--file", std::to_string(port_),
                                      "--service", service_, "--servers"};
  for (const std::uint16_t port : servers_.ports()) command.push_back(std::to_string(port));
  workers_.start(worker, command);
}

/// Pausing the worker before we reply ensures that it can't write until resumed.
void Scenario::on_read(const std::string& worker) {
  if (worker != to_pause_) return;
  to_pause_.clear();
  workers_.pause(worker);
  log(fmt::format("{} reads the last number, and is paused", worker));
}

void Scenario::on_append(const Line& line, bool is_written) {
  writer_ = line.worker;
  log(fmt::format("{} writes line {} with token {}{}", line.worker, line.number, line.token,
                  is_written ? "" : ": refused"));
}

void Scenario::log(const std::string& what) const {
  fmt::print("{:5.1f} s  {}\n", std::chrono::duration<double>(Clock::now() - begin_).count(), what);
  std::fflush(stdout);
}

asio::awaitable<void> Scenario::wait_for_lines(std::size_t count) {
  const std::size_t enough = file_.lines().size() + count;
  co_await wait_until([&] { return file_.lines().size() >= enough; },
                      "no worker acquired the lock");
}

asio::awaitable<void> Scenario::wait_until(std::function<bool()> condition,
                                           const char* timeout_message) {
  const auto deadline = Clock::now() + timeout;
  asio::steady_timer pause(io_);
  while (!condition()) {
    servers_.check();
    workers_.check();
    if (Clock::now() > deadline) throw std::runtime_error(timeout_message);
    pause.expires_after(10ms);
    co_await pause.async_wait(asio::use_awaitable);
  }
}

bool Scenario::check() const {
  fmt::print("\nThe file:\n");
  int last = 0;
  for (const Line& line : file_.lines()) {
    const bool is_right = line.number == last + 1;
    fmt::print("{:>4}  {}{}\n", line.number, line.worker,
               is_right ? "" : "    <- written without the lock");
    if (!is_right) return false;
    last = line.number;
  }
  fmt::print("It is correct: its lines are numbered from 1 to {}.\n", last);
  return true;
}

}  // namespace octet::locks::demo
