// The event loops of the worker.
#include <asio/io_context.hpp>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "graders/dsl/net/hosted.h"
#include "graders/dsl/net/interleave.h"
#include "graders/dsl/net/loop.h"
#include "graders/dsl/sandbox/allocation_watch.h"
#include "graders/dsl/sealed/worker.h"
#include "graders/dsl/sealed/worker_process.h"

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
  Lender lender;
  const Lender::Lends lends(lender);
  erase::Reader arguments(request);
  erase::Writer result(reply);
  const auto number = take<FunctionNumber>(arguments);
  take<std::vector<ObjectId>>(arguments);  // none: the judge has just sent the forgotten ones
  functions()[number - first_of_stage](arguments, result);
}

std::pair<Bytes, Bytes> interleave(erase::Reader& arguments) {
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

void run_of_loop(OfLoop function, erase::Reader& arguments, erase::Writer& result) {
  switch (function) {
    case OfLoop::run:
      result(loops_of_clients.back()->run(take<int>(arguments)));
      return;
    case OfLoop::has_work:
      result(loops_of_clients.back()->has_work());
      return;
    case OfLoop::has_looked:
      result(loops_of_clients.back()->has_looked());
      return;
    case OfLoop::interleave:
      result(interleave(arguments));
      return;
    case OfLoop::open:
      loops_of_clients.push_back(grading::make_loop());
      break;
    case OfLoop::close:
      loops_of_clients.pop_back();
      break;
    case OfLoop::move_clock:
      loops_of_clients.back()->move_clock(take<Clock::duration>(arguments));
      break;
    case OfLoop::serve:
      result(true);
      become_server(take<std::size_t>(arguments));
    case OfLoop::forget:
    case OfLoop::count:
      break;
  }
  result(true);
}

}  // namespace octet::sealed
