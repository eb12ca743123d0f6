#include "stage8-capstone/apps/service/supervisor/supervisor.h"

#include <fmt/format.h>

#include <algorithm>
#include <asio/posix/stream_descriptor.hpp>
#include <chrono>
#include <csignal>
#include <memory>
#include <ranges>
#include <system_error>

#include "runtime/codec/bytes.h"
#include "runtime/crash/channel.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/fleet/server.h"
#include "stage8-capstone/apps/service/sidecar/next_packet.h"

namespace octet::service::app {
namespace {

/// Long enough to buy a seat while the dashboard is gone.
constexpr std::chrono::seconds dashboard_restart_delay(5);

/// Keeps the table small enough for one packet, whatever a server prints.
constexpr std::size_t max_failure_size = 500;

}  // namespace

asio::awaitable<ExitStatus> Supervisor::supervise(Command dashboard) {
  for (;;) {
    const ExitStatus status = co_await run_dashboard(dashboard);
    if (!has_dashboard_started_) co_return status;

    fmt::print(stderr, "the dashboard has ended with {}; restarting it in {} s\n",
               to_string(status), dashboard_restart_delay.count());
    co_await wait_for(dashboard_restart_delay);
  }
}

asio::awaitable<ExitStatus> Supervisor::run_dashboard(const Command& command) {
  PacketSockets sockets = make_packet_sockets();
  const Launch launch{.command = command, .own_group = true, .prepare = [&] {
                        dup2(sockets.child.number(), supervisor_socket);
                      }};
  ChildProcess dashboard(launch);
  sockets.child.close();

  asio::posix::stream_descriptor socket(io_, sockets.parent.release());
  while (const std::optional<Bytes> packet = co_await next_packet(socket)) {
    ProcessRequest request;
    decode(*packet, request);
    perform(request);

    for (auto& [server, state] : table_) state.is_up = processes_.is_up(server);
    send_packet(socket.native_handle(), encode(table_));
  }
  co_return dashboard.wait();
}

void Supervisor::perform(const ProcessRequest& request) {
  const std::string& server = request.server;
  switch (request.action) {
    case ProcessAction::list:
      break;
    case ProcessAction::announce:
      has_dashboard_started_ = true;
      break;

    case ProcessAction::start:
      if (!processes_.is_up(server)) start(request);
      break;
    case ProcessAction::kill:
      processes_.pause(server);  // so that it can't report its children as crashed
      signal_backends(server, SIGKILL);
      processes_.kill(server);
      break;

    case ProcessAction::pause:
      signal_backends(server, SIGSTOP);
      table_[server].is_paused = processes_.pause(server);
      break;
    case ProcessAction::resume:
      signal_backends(server, SIGCONT);
      processes_.resume(server);
      table_[server].is_paused = false;
      break;

    case ProcessAction::stop:
      stop(server);
      break;
    case ProcessAction::remove:
      processes_.kill(server);
      table_.erase(server);
      break;

    case ProcessAction::isolate:
    case ProcessAction::reconnect:
      table_[server].is_isolated = request.action == ProcessAction::isolate;
      apply_isolation(server);
      break;

    case ProcessAction::remember:
      table_[server].settings = request.settings;
      break;
  }
}

void Supervisor::start(const ProcessRequest& request) {
  const std::string& server = request.server;
  const bool is_new = !table_.contains(server);
  ProcessState& state = table_[server];
  state.is_paused = false;
  state.is_for_night = request.is_for_night;
  state.failure.clear();
  state.crash.reset();
  last_lines_.erase(server);

  if (is_new && network_ != nullptr) {
    processes_.place(server, network_->add(server));
    apply_isolation(server);
  }

  try {
    const auto crashes = std::make_shared<CrashChannel>();
    const auto report_end = [this, server, crashes](const ExitStatus& status) {
      on_end(server, status, crashes->receive());
    };
    processes_.start(server, request.command,
                     {.io = io_,
                      .on_line = std::bind_front(&Supervisor::on_output, this, server),
                      .on_end = report_end,
                      .output = Launch::Output::discard,
                      .prepare = [crashes] { crashes->attach(); }});
  } catch (const std::system_error& error) {
    state.failure = error.what();
    on_output(server, state.failure);
  }
}

/// We spare the rest of its process group, since a server needs its sidecars until the end.
void Supervisor::stop(const std::string& server) {
  if (!processes_.resume(server)) return;
  table_[server].is_paused = false;
  ::kill(processes_.pid(server), SIGTERM);
}

/// PostgreSQL's backends are outside the process group of their server.
void Supervisor::signal_backends(const std::string& server, int signal) {
  if (processes_.is_up(server)) signal_children(processes_.pid(server), signal);
}

/// Since reconnecting a host restores all of its links, we then isolate the other hosts again.
void Supervisor::apply_isolation(const std::string& server) {
  if (network_ == nullptr) return;

  if (!table_.at(server).is_isolated) network_->reconnect(server);
  for (const auto& [name, state] : table_) {
    if (state.is_isolated) network_->isolate(name);
  }
}

/// Echoes a server's stderr, but only once if a whole tier reports the same error.
void Supervisor::on_output(const std::string& server, const std::string& line) {
  if (!std::ranges::contains(std::views::values(last_lines_), line))
    fmt::print(stderr, "{}: {}\n", server, line);
  last_lines_[server] = line;
}

void Supervisor::on_end(const std::string& server, const ExitStatus& status,
                        const std::optional<Crash>& crash) {
  const bool is_deliberate =
      status == ExitStatus{} || status.signal == SIGKILL || status.signal == SIGTERM;
  if (is_deliberate || !table_.contains(server)) return;

  ProcessState& state = table_.at(server);
  state.crash = crash;
  state.failure = crash ? to_string(*crash) : last_lines_[server].substr(0, max_failure_size);
  if (state.failure.empty()) state.failure = "the process ended with " + to_string(status);
}

}  // namespace octet::service::app
