// The event loops of the worker.
#include <asio/io_context.hpp>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "graders/harness/net/hosted.h"
#include "graders/harness/net/interleave.h"
#include "graders/harness/net/loop.h"
#include "graders/harness/sandbox/allocation_watch.h"
#include "graders/harness/sealed/worker.h"
#include "graders/harness/sealed/worker_process.h"

namespace octet::sealed {
namespace {

std::vector<std::unique_ptr<grading::Loop>> loops_of_clients;  // the newest comes last
asio::io_context* loop_of_server = nullptr;

/// Becomes the process of a server, which the judge then makes. From now on the judge only calls
/// now and then.
[[noreturn]] void become_server(std::size_t memory_limit) {
  grading::HostedState& state = grading::find_state(server_state_descriptor);
  judge().detach();
  const auto serve = [] { judge().serve(); };
  const auto start = [&](asio::io_context& io) {
    loop_of_server = &io;
    serve();
    return grading::HostedServer{
        .server = std::shared_ptr<void>(nullptr, [](void*) { objects().clear(); }),
        .port = 0,  // the judge has asked the server itself
        .stop = serve,
        .serve_judge = serve};
  };
  grading::host(start, state, control_descriptor, memory_limit);
}

/// Carries out a request for a function of the stage, in any thread. It allocates nothing itself.
void perform(std::string_view request, Bytes& reply) {
  Arena arena;
  const Arena::Scope scope(arena);
  codec::Reader arguments(request);
  codec::Writer result(reply);
  const auto number = take<FunctionNumber>(arguments);
  take<std::vector<ObjectId>>(arguments);  // none: the judge has just sent the forgotten ones
  functions()[number - first_of_stage](arguments, result);
}

std::pair<Bytes, Bytes> interleave(codec::Reader& arguments) {
  const int allocation = take<int>(arguments);
  const auto first = take<Bytes>(arguments);
  const auto second = take<Bytes>(arguments);
  const Bytes returned(1, static_cast<char>(End::returned));
  std::pair<Bytes, Bytes> replies(returned, returned);
  grading::interleave(
      allocation, [&] { perform(first, replies.first); }, [&] { perform(second, replies.second); });
  return replies;
}

}  // namespace

asio::io_context& loop() {
  return loop_of_server != nullptr ? *loop_of_server : loops_of_clients.back()->io();
}

void run_of_loop(LoopFunction function, codec::Reader& arguments, codec::Writer& result) {
  switch (function) {
    case LoopFunction::run:
      result(loops_of_clients.back()->run(take<int>(arguments)));
      return;
    case LoopFunction::has_work:
      result(loops_of_clients.back()->has_work());
      return;
    case LoopFunction::has_looked:
      result(loops_of_clients.back()->has_looked());
      return;
    case LoopFunction::interleave:
      result(interleave(arguments));
      return;
    case LoopFunction::open:
      loops_of_clients.push_back(grading::make_loop());
      break;
    case LoopFunction::close:
      loops_of_clients.pop_back();
      break;
    case LoopFunction::move_clock:
      loops_of_clients.back()->move_clock(take<Clock::duration>(arguments));
      break;
    case LoopFunction::serve:
      result(true);
      become_server(take<std::size_t>(arguments));
    case LoopFunction::forget:
    case LoopFunction::count:
      break;
  }
  result(true);
}

}  // namespace octet::sealed
