#include "stage8-capstone/apps/service/sidecar/sidecar.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/experimental/awaitable_operators.hpp>
#include <chrono>
#include <nlohmann/json.hpp>
#include <system_error>
#include <utility>

#include "runtime/crash/channel.h"
#include "runtime/process/fleet.h"
#include "runtime/tcp/spawn.h"
#include "runtime/text/lines.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/sidecar/next_packet.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration min_restart_delay = std::chrono::seconds(2);
constexpr Clock::duration max_restart_delay = std::chrono::minutes(2);

}  // namespace

Sidecar::Sidecar(asio::io_context& io, std::string program, std::string job, Callbacks callbacks)
    : io_(io),
      program_(std::move(program)),
      job_(std::move(job)),
      callbacks_(std::move(callbacks)) {
  if (!program_.empty()) asio::co_spawn(io, keep_running(), tcp::rethrow);
}

bool Sidecar::send(const std::string& packet) {
  return socket_.is_open() && send_packet(socket_.native_handle(), packet, MSG_DONTWAIT);
}

void Sidecar::add_crash(nlohmann::json& status) const {
  if (!crashed_stage_) return;
  status["crashes"].push_back({{"stage", *crashed_stage_}, {"text", problem_}});
}

asio::awaitable<void> Sidecar::keep_running() {
  for (Clock::duration delay = min_restart_delay;; delay = std::min(2 * delay, max_restart_delay)) {
    std::string reason;
    try {
      reason = co_await run_once();
    } catch (const std::system_error& error) {
      reason = error.what();
      crashed_stage_.reset();
    }
    socket_.close();

    const std::string problem = fmt::format("{} has stopped: {}", job_, reason);
    if (std::exchange(problem_, problem) != problem) fmt::print(stderr, "{}\n", problem);
    callbacks_.on_end();

    co_await wait_for(delay);
  }
}

/// Runs the program until it ends, and returns its last words.
asio::awaitable<std::string> Sidecar::run_once() {
  using asio::experimental::awaitable_operators::operator&&;

  PacketSockets sockets = make_packet_sockets();
  CrashChannel crashes;
  const Launch launch{.command = {program_},
                      .output = Launch::Output::discard,
                      .errors = Launch::Output::pipe,
                      .prepare = [&] {
                        dup2(sockets.child.number(), STDIN_FILENO);
                        crashes.attach();
                      }};
  ChildProcess process(launch);
  sockets.child.close();
  socket_.assign(sockets.parent.release());
  callbacks_.on_start();

  std::string last_line;
  asio::posix::stream_descriptor errors(io_, process.take_output().release());
  const auto on_line = [&](const std::string& line) { last_line = line; };
  co_await (each_line(errors, on_line) && receive_packets());

  const ExitStatus status = process.kill();
  const std::optional<Crash> crash = crashes.receive();
  crashed_stage_ = crash ? crash->stage : std::nullopt;
  if (crash) co_return to_string(*crash);
  co_return last_line.empty() ? to_string(status) : last_line;
}

asio::awaitable<void> Sidecar::receive_packets() {
  while (const std::optional<std::string> packet = co_await next_packet(socket_)) {
    callbacks_.on_packet(*packet);
  }
}

}  // namespace octet::service::app
