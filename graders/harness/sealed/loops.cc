#include "graders/harness/sealed/loops.h"

#include <asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <utility>

#include "graders/harness/net/hosted.h"
#include "graders/harness/net/sealing.h"
#include "graders/harness/sandbox/test_process.h"
#include "graders/harness/sealed/callbacks.h"
#include "graders/harness/sealed/protocol.h"
#include "graders/harness/sealed/remote_object.h"
#include "graders/harness/sealed/worker_process.h"

namespace octet::sealed {
namespace {

/// The loop of this process's worker.
class RemoteLoop final : public grading::Loop {
 public:
  RemoteLoop() {
    call_worker(LoopFunction::open);
    process_ = WorkerProcess::mine().process();
    forgot_at_once_ = std::exchange(WorkerProcess::mine().forgets_at_once, true);
  }
  ~RemoteLoop() override {
    WorkerProcess::mine().forgets_at_once = forgot_at_once_;
    keep_callbacks(callbacks_before_);
    call_worker(LoopFunction::close);
  }

  asio::io_context& io() override { return io_; }
  int run(int max) override { return call_worker<int>(LoopFunction::run, max); }
  bool has_work() override { return call_worker(LoopFunction::has_work); }
  void move_clock(Clock::duration by) override { call_worker(LoopFunction::move_clock, by); }
  bool has_looked() override { return call_worker(LoopFunction::has_looked); }
  pid_t process() override { return process_; }

 private:
  pid_t process_ = -1;
  bool forgot_at_once_ = false;  // before this loop
  const std::uint32_t callbacks_before_ = count_callbacks();
  asio::io_context io_;  // stands for the loop in calls
};

/// A worker of its own for a server. Its event loop runs freely, so the judge first makes it
/// listen.
class ServerWorker final : public WorkerProcess, public grading::SealedServer {
 public:
  ServerWorker(grading::ServerProcess& server, int control, int state, std::size_t memory_limit)
      : WorkerProcess(grading::current_invocation().worker, {control, state}), server_(server) {
    wait_until_begun();
    const Override this_one(*this);
    call_worker(LoopFunction::serve, memory_limit);
    is_listening_ = true;
  }

  pid_t pid() override { return process(); }
  pid_t started() override { return WorkerProcess::started(); }
  int ended(int status) override { return explain(status); }

  std::uint16_t start(const grading::StartServer& start) override {
    const Override this_one(*this);
    problem_ = "did not start";
    beside_ = start(io_);
    let_go();
    problem_ = "does not come to rest";
    return beside_.port;
  }

  void stop() override {
    const Override this_one(*this);
    is_listening_ = true;
    problem_ = "did not stop";
    call_worker(LoopFunction::forget);  // first come the calls of the test that were late
    beside_.stop();
    let_go();
  }

  bool run_beside() override {
    const Override this_one(*this);
    if (io_.stopped()) io_.restart();
    const bool ran = io_.poll() > 0;
    let_go();
    return ran;
  }

 private:
  void exchange_or_end(std::string_view frame) override {
    if (problem_ == nullptr) return WorkerProcess::exchange_or_end(frame);
    if (!std::exchange(is_listening_, true)) server_.command(grading::serve_judge);
    send(frame);
    grading::Watchdog watchdog(server_);
    constexpr std::chrono::milliseconds moment{10};
    while (!receive(moment)) {
      const auto over = watchdog.wait(-1, 0);
      if (!over) continue;
      if (receive({})) return;  // just now
      server_.give_up(*over, server_.name() + " " + problem_);
    }
  }

  /// Lets its event loop go on.
  void let_go() {
    if (is_listening_) exchange_or_end({});
    is_listening_ = false;
  }

  grading::ServerProcess& server_;
  const char* problem_ = nullptr;  // if it does not answer now; null before it is a server
  bool is_listening_ = false;
  asio::io_context io_;
  grading::HostedServer beside_;  // with stubs of the objects in the worker
};

/// Holds back the request of the second function until the first one has made its own. The worker
/// gets both in one frame.
void interleave_in_worker(int allocation, const std::function<void()>& first,
                          const std::function<void()>& second) {
  call_worker(LoopFunction::forget);
  std::pair<Bytes, Bytes> replies;
  WorkerProcess::mine().stands_in = [&](std::string_view of_second) -> std::string_view {
    WorkerProcess::mine().stands_in = [&](std::string_view of_first) -> std::string_view {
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
