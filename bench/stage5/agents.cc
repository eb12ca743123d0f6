#include "bench/stage5/agents.h"

#include <fmt/format.h>
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <asio/co_spawn.hpp>
#include <asio/ip/tcp.hpp>
#include <chrono>
#include <cstring>
#include <fstream>
#include <sstream>
#include <stdexcept>

#include "bench/interrupt.h"
#include "bench/samples.h"
#include "runtime/descriptor.h"
#include "runtime/tcp/spawn.h"
#include "runtime/text/lines.h"

namespace octet::bench {
namespace {

using namespace std::chrono_literals;

constexpr Clock::duration timeout = 90s;

bool start_loopback() {
  const Descriptor socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  ifreq request = {};
  std::strcpy(request.ifr_name, "lo");
  request.ifr_flags = IFF_UP | IFF_RUNNING;
  return ioctl(socket.number(), SIOCSIFFLAGS, &request) == 0;
}

/// Reads a kernel counter from a /proc/net file, in which lines of names and values alternate.
std::uint64_t counter(const char* file, const std::string& protocol, const std::string& name) {
  std::ifstream in(file);
  std::string names;
  std::string values;
  while (std::getline(in, names) && std::getline(in, values)) {
    if (!names.starts_with(protocol + ":")) continue;
    std::istringstream all_names(names);
    std::istringstream all_values(values);
    std::string value;
    for (std::string each; all_names >> each && all_values >> value;) {
      if (each == name) return std::stoull(value);
    }
  }
  throw std::runtime_error("the kernel does not count " + protocol + " " + name);
}

/// Returns the number of UDP datagrams and TCP data segments sent in this namespace, which excludes
/// pure TCP acknowledgments.
std::uint64_t messages_sent() {
  return counter("/proc/net/snmp", "Udp", "OutDatagrams") +
         counter("/proc/net/netstat", "TcpExt", "TCPOrigDataSent");
}

}  // namespace

bool enter_network_namespace() {
  const bool is_isolated = unshare(CLONE_NEWNET) == 0 ||                // for root
                           unshare(CLONE_NEWUSER | CLONE_NEWNET) == 0;  // for unprivileged users
  return is_isolated && start_loopback();
}

Agents::Agents(System system, int count) : system_(std::move(system)), count_(count) {
  for (int id = 1; id <= count_; ++id) {
    start(id);
    run_for(id == 1 ? 0.5 : 0.05);  // serf doesn't retry a join, so let the seed start first
  }
  wait_until([this] { return has_converged(); },
             "timed out waiting for the members to discover each other");
}

void Agents::start(int member) {
  const auto on_line = [this, member](const std::string& line) {
    on_output(member, line);
    if (line.ends_with("is ready")) asio::co_spawn(io_, listen(member), octet::tcp::rethrow);
  };
  members_.start(std::to_string(member), system_.command(member),
                 {io_, on_line, [](ExitStatus) {}});
}

/// Reads status lines from a member's control port.
asio::awaitable<void> Agents::listen(int member) {
  asio::ip::tcp::socket control(io_);
  control.connect({asio::ip::address_v4::loopback(), system_.control(member)});
  const auto on_line = [this, member](const std::string& line) { on_output(member, line); };
  co_await each_line(control, on_line);
}

double Agents::messages(double seconds) {
  const std::uint64_t before = messages_sent();
  run_for(seconds);
  return static_cast<double>(messages_sent() - before) / seconds / count_;
}

Detection Agents::kill() {
  reports_.clear();
  const Clock::time_point begin = Clock::now();
  members_.kill(std::to_string(count_));
  wait_until([this] { return all_report(MemberStatus::failed, count_); },
             "timed out waiting for all members to detect a crash");

  const auto suspected = reports_.at({count_, MemberStatus::suspect});
  const auto failed = reports_.at({count_, MemberStatus::failed});

  std::erase_if(statuses_, [this](const auto& each) { return each.first.first == count_; });
  start(count_);
  wait_until([this] { return has_converged(); },
             "timed out waiting for a restarted member to rejoin");

  return {.suspected = in_seconds(suspected.first - begin),
          .failed = in_seconds(failed.first - begin),
          .disseminated = in_seconds(failed.latest - begin)};
}

void Agents::on_output(int by, const std::string& line) {
  const Clock::time_point now = Clock::now();
  for (const auto& [status, pattern] : {std::pair(MemberStatus::alive, &system_.alive),
                                        std::pair(MemberStatus::suspect, &system_.suspect),
                                        std::pair(MemberStatus::failed, &system_.failed)}) {
    std::smatch found;
    if (!std::regex_search(line, found, *pattern)) continue;
    const int about = std::stoi(found[1]);
    // A suspect is still a member.
    if (status != MemberStatus::suspect) statuses_[{by, about}] = status;
    ReportTimes& times = reports_.try_emplace({about, status}, ReportTimes{now, now}).first->second;
    times.latest = now;
  }
}

bool Agents::all_report(MemberStatus status, int about) const {
  for (int by = 1; by <= count_; ++by) {
    const auto found = statuses_.find({by, about});
    if (by != about && (found == statuses_.end() || found->second != status)) return false;
  }
  return true;
}

bool Agents::has_converged() const {
  for (int about = 1; about <= count_; ++about) {
    if (!all_report(MemberStatus::alive, about)) return false;
  }
  return true;
}

void Agents::run_for(double seconds) {
  const auto time =
      std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(seconds));
  const Clock::time_point end = Clock::now() + time;
  while (Clock::now() < end) poll();
}

void Agents::wait_until(const std::function<bool()>& condition, const std::string& what) {
  const Clock::time_point deadline = Clock::now() + timeout;
  while (!condition()) {
    if (Clock::now() > deadline) {
      throw std::runtime_error(fmt::format("{}: {}", system_.name, what));
    }
    poll();
  }
}

void Agents::poll() {
  stop_if_interrupted();
  io_.run_one_for(20ms);
  if (io_.stopped()) io_.restart();
}

}  // namespace octet::bench
