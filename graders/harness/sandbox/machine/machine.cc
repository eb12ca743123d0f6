#include "graders/harness/sandbox/machine/machine.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <filesystem>
#include <mutex>
#include <stdexcept>
#include <system_error>
#include <thread>
#include <vector>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/tcp_table.h"
#include "graders/harness/sandbox/machine/silent_port.h"
#include "graders/harness/sandbox/report.h"
#include "runtime/descriptor.h"
#include "runtime/temporary_folder.h"

namespace octet::grading {
namespace {

void probe_sockets() {
  const Descriptor client(socket(AF_INET, SOCK_STREAM, 0));
  // The listener is declared last so that it closes first, which leaves no socket in TIME_WAIT.
  const Descriptor listener(socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in loopback{};
  loopback.sin_family = AF_INET;
  loopback.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto* const address = reinterpret_cast<sockaddr*>(&loopback);
  socklen_t size = sizeof loopback;

  if (!client.is_open() || !listener.is_open() || bind(listener.number(), address, size) != 0 ||
      listen(listener.number(), 1) != 0 || getsockname(listener.number(), address, &size) != 0 ||
      connect(client.number(), address, size) != 0) {
    throw std::system_error(errno, std::generic_category(), "TCP does not work on 127.0.0.1");
  }

  if (tcp_socket_of(client.number())) return;
  throw std::runtime_error("the kernel does not list its TCP connections (tcp_diag)");
}

void probe_refusals() {
  if (!is_closed_port_silent()) return;
  throw std::runtime_error(
      "closed ports on 127.0.0.1 don't refuse connections; on WSL, replace "
      "networkingMode=mirrored with networkingMode=nat in .wslconfig and run wsl --shutdown, and "
      "elsewhere let the firewall pass all loopback traffic");
}

void probe_memory_counters() {
  if (bytes_of(getpid(), "status", "VmHWM") > 0) return;
  throw std::runtime_error("the kernel does not count the memory of a process (/proc/PID/status)");
}

void probe_disk(std::uintmax_t min_free_mb) {
  const TemporaryFolder folder;
  const std::string parent = folder.path().parent_path();
  if (std::filesystem::space(parent).available >> 20 < min_free_mb) {
    throw std::runtime_error(fmt::format("less than {} MB are free in {}", min_free_mb, parent));
  }

  // Also try a write, since the amount of free space doesn't reflect disk quotas.
  const Descriptor file(creat((folder.path() / "probe").c_str(), 0600));
  if (file.is_open() && file.write_all(std::string(4096, 'x'))) return;
  throw std::system_error(errno, std::generic_category(), "cannot write a file in " + parent);
}

/// Checks that we can start more processes. We start threads instead, which count toward the same
/// limit and are faster to create.
void probe_processes() {
  constexpr int count = 64;
  std::mutex gate;
  std::vector<std::jthread> threads;
  const std::lock_guard closed(gate);
  try {
    for (int i = 0; i < count; ++i) threads.emplace_back([&] { const std::lock_guard pass(gate); });
  } catch (const std::system_error& error) {
    throw std::system_error(error.code(), fmt::format("cannot start {} more processes", count));
  }
}

void probe_descriptors() {
  constexpr long usual = 1024;
  if (sysconf(_SC_OPEN_MAX) >= usual) return;
  throw std::runtime_error(fmt::format("a process cannot open {} files (ulimit -n)", usual));
}

/// Checks that system calls are fast. On an emulated kernel, the cost of the emulation would count
/// toward the solution's CPU time.
void probe_system_calls() {
  constexpr int count = 10'000;
  constexpr std::chrono::microseconds max_each{5};
  const auto before = cpu_time_of(getpid());
  for (int i = 0; i < count; ++i) getppid();
  if (cpu_time_of(getpid()) - before <= count * max_each) return;
  throw std::runtime_error("system calls are too slow for the limits on CPU time");
}

/// Checks that a process gets at least half of a core.
void probe_processor_load() {
  constexpr std::chrono::milliseconds work{200};
  const auto deadline = std::chrono::steady_clock::now() + 2 * work;
  const auto before = cpu_time_of(getpid());

  while (cpu_time_of(getpid()) - before < work) {
    if (std::chrono::steady_clock::now() < deadline) continue;
    throw std::runtime_error("the processors are too busy to judge a deadline in real time");
  }
}

/// Checks that small writes become durable about as fast as on an idle spinning disk.
void probe_disk_load() {
  constexpr int count = 10;
  constexpr std::chrono::milliseconds max_each{50};
  const auto deadline = std::chrono::steady_clock::now() + count * max_each;

  const TemporaryFolder folder;
  const Descriptor file(creat((folder.path() / "probe").c_str(), 0600));
  if (!file.is_open()) throw std::runtime_error("cannot create a file to test the disk");

  for (int i = 0; i < count; ++i) {
    const bool is_durable = file.write_all("x") && fsync(file.number()) == 0;
    if (is_durable && std::chrono::steady_clock::now() < deadline) continue;
    throw std::runtime_error("the disk is too busy to judge a deadline in real time");
  }
}

}  // namespace

void depend_on(Need need) {
  if (report() != nullptr) report()->needs |= static_cast<unsigned>(need);
}

void require_refusals() {
  static const bool is_refused = !is_closed_port_silent();
  if (is_refused) return;

  depend_on(Need::refusals);
  if (report() != nullptr) report()->may_be_disturbed = true;
  throw std::runtime_error("a closed port has not refused a connection");
}

void probe_machine(const Symptoms& symptoms) {
  const auto needs = [&](Need need) { return (symptoms.needs & static_cast<unsigned>(need)) != 0; };

  // Probe these even after a pass, since without them a wrong solution could go undetected.
  if (needs(Need::sockets)) probe_sockets();
  if (needs(Need::memory_counters)) probe_memory_counters();

  if (!symptoms.has_failed) return;
  if (!std::filesystem::exists("/proc/self/exe")) throw std::runtime_error("/proc is not mounted");
  constexpr std::uintmax_t usual_free_mb = 16;
  constexpr std::uintmax_t free_mb_for_large_files = 256;
  probe_disk(needs(Need::large_files) ? free_mb_for_large_files : usual_free_mb);
  probe_processes();
  if (needs(Need::refusals)) probe_refusals();
  if (needs(Need::sockets) || needs(Need::large_files)) probe_descriptors();
  if (symptoms.has_timed_out) probe_system_calls();

  // A test's own time limit discounts waiting for a processor, but not waiting for the disk.
  if (needs(Need::speed)) probe_processor_load();
  if (needs(Need::speed) || (symptoms.has_timed_out && needs(Need::large_files))) probe_disk_load();
}

}  // namespace octet::grading
