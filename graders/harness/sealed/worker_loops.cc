#include <asio/io_context.hpp>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "graders/harness/net/hosted.h"
#include "graders/harness/net/interleave.h"
#include "graders/harness/net/loop.h"
#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/harness/sandbox/worker/worker_process.h"
#include "graders/harness/sealed/worker.h"

namespace octet::sealed {
namespace {

std::vector<std::unique_ptr<grading::Loop>> client_loops;  // the newest comes last
asio::io_context* server_loop = nullptr;

/// Turns the worker into a server's process, whose event loop runs freely between the judge's
/// occasional requests. The first requests construct the server.
[[noreturn]] void become_server(std::size_t memory_limit) {
  grading::HostedState& state = grading::map_hosted_state(server_state_descriptor);
  judge().detach();

  const auto serve = [] { judge().serve(); };
  const auto start = [&](asio::io_context& io) {
    server_loop = &io;
    serve();
    return grading::HostedServer{
        .server = std::shared_ptr<void>(nullptr, [](void*) { objects().clear(); }),
        .port = 0,  // the judge queries the port directly
        .stop = serve,
        .serve_judge = serve};
  };
  grading::host(start, state, control_descriptor, memory_limit);
}

/// Executes a call to a stage function on any thread, without making allocations of our own.
void perform(std::string_view request, Bytes& reply) {
  Arena arena;
  const Arena::Scope scope(arena);
  codec::Reader arguments(request);
  codec::Writer result(reply);
  const auto number = read_argument<FunctionNumber>(arguments);
  read_argument<std::vector<ObjectId>>(arguments);  // empty: releases have just been sent
  functions()[number - first_of_stage](arguments, result);
}

std::pair<Bytes, Bytes> interleave(codec::Reader& arguments) {
  const int allocation = read_argument<int>(arguments);
  const auto first = read_argument<Bytes>(arguments);
  const auto second = read_argument<Bytes>(arguments);

  const Bytes returned(1, static_cast<char>(ReplyStatus::returned));
  std::pair<Bytes, Bytes> replies(returned, returned);
  grading::interleave(
      allocation, [&] { perform(first, replies.first); }, [&] { perform(second, replies.second); });
  return replies;
}

}  // namespace

asio::io_context& loop() {
  return server_loop != nullptr ? *server_loop : client_loops.back()->io();
}

void dispatch_loop_call(LoopFunction function, codec::Reader& arguments, codec::Writer& result) {
  switch (function) {
    case LoopFunction::run:
      result(client_loops.back()->run(read_argument<int>(arguments)));
      return;
    case LoopFunction::has_work:
      result(client_loops.back()->has_work());
      return;
    case LoopFunction::timers_checked:
      result(client_loops.back()->timers_checked());
      return;
    case LoopFunction::interleave:
      result(interleave(arguments));
      return;
    case LoopFunction::open:
      client_loops.push_back(grading::make_loop());
      break;
    case LoopFunction::close:
      client_loops.pop_back();
      break;
    case LoopFunction::move_clock:
      client_loops.back()->move_clock(read_argument<Clock::duration>(arguments));
      break;
    case LoopFunction::serve:
      result(true);
      become_server(read_argument<std::size_t>(arguments));
    case LoopFunction::release:
    case LoopFunction::count:
      break;
  }
  result(true);
}

}  // namespace octet::sealed
