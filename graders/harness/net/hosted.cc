#include "graders/harness/net/hosted.h"

#include <fcntl.h>
#include <malloc.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <asio/buffer.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <exception>
#include <new>
#include <string_view>

#include "graders/harness/kernel/proc.h"
#include "graders/harness/net/loop.h"
#include "graders/harness/sandbox/diagnostics/uncaught.h"
#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/harness/sandbox/sanitizers.h"
#include "graders/harness/sandbox/shared_memory.h"
#include "runtime/check.h"

namespace octet::grading {
namespace {

// Global because the exit and terminate handlers need access.
HostedState* hosted = nullptr;

void set_exit_message(std::string_view message) {
  const std::size_t size = std::min(message.size(), hosted->message.size() - 1);
  std::memcpy(hosted->message.data(), message.data(), size);
}

/// Records the current exception as the reason for exiting.
void note_exception(const char* where) {
  try {
    throw;
  } catch (const NotWritten& unwritten) {
    hosted->not_written = true;
    set_exit_message(unwritten.what());
  } catch (...) {
    set_exit_message(where + (": " + describe_current_exception()));
  }
}

[[noreturn]] void on_terminate() {
  if (std::current_exception() && hosted->message[0] == '\0') {
    note_exception("one of its threads or destructors");
  }
  std::abort();
}

/// Exits immediately to skip the exit handlers inherited from the test.
void on_exit_called(int status, void*) {
  hosted->exited = true;
  _exit(status);
}

/// Closes all inherited descriptors except stdio and `control`, which we move to 3 and return.
int close_inherited(int control) {
  constexpr int kept = 3;
  if (control != kept) dup2(control, kept);
  close_from(kept + 1);
  return kept;
}

void limit_memory(std::size_t more) {
  if (sanitized()) return;  // sanitizers need terabytes of address space

  // Limit the number of malloc arenas, because each reserves 64 MB of address space and the default
  // allows eight per core.
  constexpr int max_arenas = 8;
  mallopt(M_ARENA_MAX, max_arenas);

  // Keep freed blocks of moderate size mapped. A write from such a block then sends poison, which
  // the report can explain, instead of failing with an error that the server might ignore.
  constexpr int max_retained_bytes = 1 << 20;
  mallopt(M_MMAP_THRESHOLD, max_retained_bytes);
  mallopt(M_TRIM_THRESHOLD, 2 * max_retained_bytes);

  rlimit limit = {};
  getrlimit(RLIMIT_AS, &limit);
  const rlim_t max = bytes_of(getpid(), "status", "VmSize") + more;
  limit.rlim_cur = std::min(max, limit.rlim_max);
  setrlimit(RLIMIT_AS, &limit);
}

void prepare_server_process(HostedState& state, std::size_t memory_limit) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  // Disable huge pages, with which writing one byte could count as using 2 MB.
  prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0);

  hosted = &state;
  std::set_terminate(on_terminate);
  on_exit(on_exit_called, nullptr);
  signal(SIGPIPE, SIG_DFL);

  limit_memory(memory_limit);
  Clock::use_virtual_time(&state.clock);
}

/// Handles the test's commands on the server's own event loop.
class Control {
 public:
  Control(asio::io_context& io, int descriptor, std::function<void()> serve_judge,
          std::function<void()> stop_server)
      : io_(io),
        channel_(io, descriptor),
        serve_judge_(std::move(serve_judge)),
        stop_server_(std::move(stop_server)) {
    answer(ready);
    listen();
  }

 private:
  void answer(char command) { asio::write(channel_, asio::buffer(&command, 1)); }

  void listen() {
    asio::async_read(channel_, asio::buffer(&command_, 1),
                     [this](const asio::error_code& error, std::size_t) {
                       if (!error) handle_command();
                     });
  }

  void handle_command() {
    if (command_ == stop) {
      // From here on, only the server may keep the event loop alive.
      channel_.close();
      stop_server_();
      return;
    }
    if (command_ == grading::serve_judge) {
      serve_judge_();
      listen();
      return;
    }

    check_timers(io_, [this] {
      malloc_trim(0);  // otherwise freed memory could count as the server's
      hosted->largest_allocation = allocations_.largest();
      hosted->live_allocations = allocations_.live();
      answer(sync_clock);
      listen();
    });
  }

  AllocationWatch allocations_;
  asio::io_context& io_;
  asio::posix::stream_descriptor channel_;
  std::function<void()> serve_judge_;
  std::function<void()> stop_server_;
  char command_ = 0;
};

void serve(const StartServer& start, HostedState& state, int control) {
  const char* where = "its constructor";
  try {
    asio::io_context io;
    HostedServer server = start(io);
    where = "a handler";
    state.port = server.port;

    bool stopped = false;
    const Control commands(io, control, server.serve_judge, [&] {
      stopped = true;
      server.stop();
    });
    io.run();
    if (!stopped) {
      set_exit_message("its io_context was stopped, although stop() had not been called");
      return;
    }

    where = "its destructor";
    server = {};
  } catch (...) {
    note_exception(where);
    return;
  }
  state.finished = true;
}

}  // namespace

/// AddressSanitizer calls this before it prints a report.
// NOLINTNEXTLINE(bugprone-reserved-identifier, readability-identifier-naming)
extern "C" void __asan_on_error() {
  if (hosted != nullptr) hosted->has_memory_error = true;
}

/// Overrides the C library's function to inject spurious readiness, which is legal but rare in
/// practice.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" [[gnu::weak]] int epoll_wait(int epoll, epoll_event* events, int max, int timeout_ms) {
  const int count = epoll_pwait(epoll, events, max, timeout_ms, nullptr);
  if (hosted == nullptr || count < 0) return count;

  for (int i = 0; i < count; ++i) {
    if (events[i].events == EPOLLOUT && hosted->spurious_wakeups-- > 0) events[i].events |= EPOLLIN;
  }

  errno = EAGAIN;  // misleading on purpose, which is legal after a successful call
  return count;
}

std::shared_ptr<HostedState> make_hosted_state(Descriptor& memory) {
  memory = make_shared_memory("server", sizeof(HostedState));
  return {new (&map_hosted_state(memory.number())) HostedState,
          [](HostedState* state) { munmap(state, sizeof(HostedState)); }};
}

HostedState& map_hosted_state(int memory) {
  return *static_cast<HostedState*>(map_shared_memory(memory, sizeof(HostedState)));
}

void host(const StartServer& start, HostedState& state, int control, std::size_t memory_limit) {
  control = close_inherited(control);
  prepare_server_process(state, memory_limit);
  serve(start, state, control);
  _exit(state.finished ? 0 : 1);
}

}  // namespace octet::grading
