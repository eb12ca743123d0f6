#include "graders/harness/sealed/loops.h"

#include <asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <utility>

#include "graders/harness/net/hosted.h"
#include "graders/harness/net/sealing.h"
#include "graders/harness/sandbox/diagnostics/prints.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/sandbox/worker/worker_process.h"
#include "graders/harness/sealed/callbacks.h"
#include "graders/harness/sealed/protocol.h"
#include "graders/harness/sealed/remote_object.h"

namespace octet::sealed {
namespace {

/// Proxy for an event loop in this process's worker.
class RemoteLoop final : public grading::Loop {
 public:
  RemoteLoop() {
    call_worker(LoopFunction::open);
    process_ = WorkerProcess::current().process();
    released_eagerly_ = std::exchange(WorkerProcess::current().releases_eagerly, true);
  }
  ~RemoteLoop() override {
    WorkerProcess::current().releases_eagerly = released_eagerly_;
    drop_callbacks_after(callbacks_before_);
    call_worker(LoopFunction::close);
  }

  asio::io_context& io() override { return io_; }
  int run(int max) override { return call_worker<int>(LoopFunction::run, max); }
  bool has_work() override { return call_worker(LoopFunction::has_work); }
  void move_clock(Clock::duration by) override { call_worker(LoopFunction::move_clock, by); }
  bool timers_checked() override { return call_worker(LoopFunction::timers_checked); }
  pid_t process() override { return process_; }

 private:
  pid_t process_ = -1;
  bool released_eagerly_ = false;  // previous setting, restored on destruction
  const std::uint32_t callbacks_before_ = count_callbacks();
  asio::io_context io_;  // dummy argument, for which the worker substitutes its own loop
};

/// Dedicated worker for one server. Because the server's event loop runs freely, the judge has to
/// interrupt it with `serve_judge` before sending requests.
class ServerWorker final : public WorkerProcess, public grading::SealedServer {
 public:
  ServerWorker(grading::ServerProcess& server, int control, int state, std::size_t memory_limit)
      : WorkerProcess(grading::current_invocation().worker, {control, state}), server_(server) {
    wait_until_ready();
    const Override as_current(*this);
    call_worker(LoopFunction::serve, memory_limit);
    is_listening_ = true;
  }
  ~ServerWorker() override { grading::import_prints(prints(), server_.name()); }

  pid_t pid() override { return process(); }
  pid_t child_pid() override { return WorkerProcess::child_pid(); }
  int ended(int status) override { return import_exit_status(status); }

  std::uint16_t start(const grading::StartServer& start) override {
    const Override as_current(*this);
    problem_ = "did not start";
    local_ = start(io_);
    resume_loop();
    problem_ = "did not become idle";
    return local_.port;
  }

  void stop() override {
    const Override as_current(*this);
    is_listening_ = true;
    problem_ = "did not stop";
    call_worker(LoopFunction::release);  // deliver deferred callbacks first
    local_.stop();
    resume_loop();
  }

  bool poll_local() override {
    const Override as_current(*this);
    if (io_.stopped()) io_.restart();
    const bool ran = io_.poll() > 0;
    resume_loop();
    return ran;
  }

 private:
  void exchange_or_exit(std::string_view frame) override {
    if (problem_ == nullptr) {
      WorkerProcess::exchange_or_exit(frame);
      return;
    }

    if (!std::exchange(is_listening_, true)) server_.command(grading::serve_judge);
    send(frame);

    grading::Watchdog watchdog(server_);
    constexpr std::chrono::milliseconds moment{10};
    while (!receive(moment)) {
      const auto reason = watchdog.wait(-1, 0);
      if (!reason) continue;
      if (receive({})) return;  // the reply has just arrived
      server_.give_up(*reason, server_.name() + " " + problem_);
    }
  }

  /// Finishes the current series of requests, returning the worker to the event loop.
  void resume_loop() {
    if (is_listening_) exchange_or_exit({});
    is_listening_ = false;
  }

  grading::ServerProcess& server_;
  const char* problem_ = nullptr;  // reported if no reply comes; null before start()
  bool is_listening_ = false;
  asio::io_context io_;
  grading::HostedServer local_;  // holds stubs for the objects in the worker
};

/// Intercepts the requests of both functions and sends them to the worker in a single frame.
void interleave_in_worker(int allocation, const std::function<void()>& first,
                          const std::function<void()>& second) {
  call_worker(LoopFunction::release);

  std::pair<Bytes, Bytes> replies;
  WorkerProcess::current().interceptor = [&](std::string_view of_second) -> std::string_view {
    WorkerProcess::current().interceptor = [&](std::string_view of_first) -> std::string_view {
      replies = call_worker<std::pair<Bytes, Bytes>>(LoopFunction::interleave, allocation,
                                                     Bytes(of_first), Bytes(of_second));
      return replies.first;
    };
    first();
    return replies.second;
  };
  second();
}

constexpr grading::Sealing with_loops{
    .make_loop = [] { return std::unique_ptr<grading::Loop>(std::make_unique<RemoteLoop>()); },
    .serve_in_worker =
        [](grading::ServerProcess& server, int control, int state, std::size_t memory_limit) {
          return std::unique_ptr<grading::SealedServer>(
              std::make_unique<ServerWorker>(server, control, state, memory_limit));
        },
    .interleave = &interleave_in_worker};

}  // namespace

UsesLoops::UsesLoops() {
  grading::sealing = &with_loops;
}

}  // namespace octet::sealed
