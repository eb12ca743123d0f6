#include "graders/harness/processes/processes.h"

#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/write.hpp>
#include <csignal>
#include <system_error>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/machine/machine.h"
#include "runtime/check.h"
#include "runtime/support/missing_code.h"
#include "runtime/tcp/frames.h"
#include "runtime/tcp/spawn.h"
#include "runtime/trace/fields.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;
using asio::ip::tcp;
using std::chrono::steady_clock;

/// Derives a loopback address from our pid, to avoid conflicts with concurrent tests.
asio::ip::address_v4 own_address() {
  constexpr std::uint32_t loopback = 0x7f800000;  // 127.128.0.0
  return asio::ip::address_v4(loopback | (static_cast<std::uint32_t>(getpid()) & 0x7fffff));
}

/// Finds the first free port from `port` up. We use ports below the ephemeral range to prevent an
/// outgoing connection from taking a crashed node's port.
tcp::endpoint first_free_endpoint(asio::io_context& io, std::uint16_t port) {
  for (;; ++port) {
    try {
      return tcp::acceptor(io, tcp::endpoint(own_address(), port)).local_endpoint();
    } catch (const std::system_error& error) {
      if (error.code() != asio::error::address_in_use || port == UINT16_MAX) throw;
    }
  }
}

std::string names(const std::vector<NodeId>& nodes) {
  std::string all;
  for (const NodeId id : nodes) all += fmt::format("{}{}", all.empty() ? "" : ", ", id.value);
  return all;
}

}  // namespace

Processes::Processes(Options options, Random random)
    : options_(std::move(options)), random_(random) {
  depend_on(Need::sockets);

  std::uint16_t port = 20'000;
  for (const NodeId id : options_.nodes) {
    nodes_[id] = first_free_endpoint(io_, static_cast<std::uint16_t>(port + 1));
    port = nodes_[id].port();
  }
}

void Processes::start(NodeId id) {
  NodeSpec spec{.id = id,
                .protocol = options_.protocol,
                .make = [id, &make = options_.make] { return make(id); },
                .nodes = nodes_,
                .data = folder_.path() / std::to_string(id.value)};
  processes_[id] = std::make_unique<ServerProcess>(
      start_node(std::move(spec)), ServerProcess::Options{.name = options_.name(id)});

  connect_control(id);
  ++incarnations_[id];
  options_.on_start(id);
}

void Processes::kill(const std::vector<NodeId>& nodes) {
  log_step(fmt::format("kill -9 {}", names(nodes)));
  // Signal every node before waiting for any, to imitate a power failure.
  for (const NodeId id : nodes) ::kill(processes_.at(id)->pid(), SIGKILL);
  for (const NodeId id : nodes) {
    processes_.erase(id);
    controls_.erase(id);
  }
}

void Processes::pause(const std::vector<NodeId>& nodes) {
  log_step(fmt::format("SIGSTOP {}", names(nodes)));
  for (const NodeId id : nodes) processes_.at(id)->pause();
}

void Processes::cut(const std::vector<NodeId>& these, const std::vector<NodeId>& those) {
  log_step(fmt::format("cut off {}", names(these)));
  for (const NodeId id : these) send(id, BlockPeers{those});
}

void Processes::heal_all() {
  for (const auto& [id, process] : processes_) {
    process->resume();
    send(id, BlockPeers{});
  }

  std::vector<NodeId> down;
  for (const auto& [id, endpoint] : nodes_) {
    if (!is_up(id)) down.push_back(id);
  }
  // The order is random, because the first node to start may be the first to act.
  for (; !down.empty(); down.pop_back()) {
    std::swap(down.back(), down[random_.below(down.size())]);
    start(down.back());
  }
}

void Processes::connect_control(NodeId id) {
  auto control = std::make_shared<tcp::socket>(io_);
  control->connect({asio::ip::address_v4::loopback(), processes_.at(id)->port()});
  control->set_option(tcp::no_delay(true));
  controls_[id] = control;
  asio::co_spawn(io_, listen(id, control), octet::tcp::rethrow);
}

void Processes::send(NodeId id, const ControlMessage& what) {
  std::string frame;
  octet::tcp::append_frame(frame, encode(what));
  asio::error_code gone;  // run_once() will notice a dead process
  asio::write(*controls_.at(id), asio::buffer(frame), gone);
}

asio::awaitable<void> Processes::listen(NodeId id, ControlSocket control) {
  octet::tcp::FrameReader replies(*control);
  while (const auto frame = co_await replies.next()) {
    const auto open = controls_.find(id);
    if (open == controls_.end() || open->second != control)
      co_return;  // output of an earlier incarnation

    ControlReply reply;
    decode(*frame, reply);
    if (const auto* view = std::get_if<CurrentView>(&reply)) {
      views_[id] = view->json;
    } else {
      options_.on_output(id, std::get<EmittedOutput>(reply).output);
    }
  }
}

void Processes::run_once() {
  io_.run_one_for(10ms);
  if (io_.stopped()) io_.restart();

  for (const auto& [id, process] : processes_) {
    const auto how = process->ended();
    if (!how) continue;

    const std::string message = fmt::format("{}: {}", process->name(), *how);
    if (!missing_code_in(*how).empty()) throw NotWritten(message);
    fail_as(FailureKind::crash, message);
  }
}

void Processes::run_for(std::chrono::milliseconds time) {
  const auto end = steady_clock::now() + time;
  while (steady_clock::now() < end) run_once();
}

bool Processes::run_until(const std::function<bool()>& condition,
                          const std::function<void()>& slow_down) {
  // These add up to the 30 seconds that Workload::wait_until() allows.
  constexpr std::array attempts = {8s, 10s, 12s};
  for (const auto time : attempts) {
    if (time != attempts.front()) slow_down();

    const auto end = steady_clock::now() + time;
    while (steady_clock::now() < end) {
      run_once();
      if (condition()) return true;
    }
  }

  depend_on(Need::speed);
  return false;
}

void Processes::log_final_views() {
  constexpr auto view_timeout = 2s;
  constexpr std::size_t room = 130;  // two rows of a report

  // The verdict is settled, so we no longer look at outputs or at processes that exit.
  options_.on_output = [](NodeId, const Bytes&) {};
  for (const auto& [id, control] : controls_) send(id, RequestView{});
  const auto end = steady_clock::now() + view_timeout;
  while (views_.size() < controls_.size() && steady_clock::now() < end && !io_.stopped()) {
    io_.run_one_for(10ms);
  }

  for (const auto& [id, control] : controls_) {
    if (!views_.contains(id)) {
      log_step(options_.name(id) + " does not respond when asked for its view");
    } else if (const std::string fields = trace::fields_of(views_[id], room); !fields.empty()) {
      log_step(options_.name(id) + " ends with " + fields);
    }
  }
}

std::vector<NodeId> sample_nodes(std::vector<NodeId> of, std::size_t count, Random& random) {
  for (std::size_t i = 0; i < count; ++i) std::swap(of[i], of[i + random.below(of.size() - i)]);
  of.resize(count);
  return of;
}

}  // namespace octet::grading
