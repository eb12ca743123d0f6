#include "graders/harness/sealed/reply.h"

#include <exception>
#include <new>
#include <stdexcept>

#include "graders/harness/sandbox/uncaught.h"
#include "graders/harness/sealed/callbacks.h"
#include "graders/harness/sealed/protocol.h"
#include "graders/harness/sealed/worker_process.h"
#include "runtime/check.h"
#include "runtime/codec/bytes.h"

namespace octet::sealed {
namespace {

struct Reply {
  End end = End::threw;
  std::string_view rest;
};

Reply read(std::string_view frame) {
  if (frame.empty()) throw std::runtime_error("the solution's process sent an empty reply");
  return {static_cast<End>(frame.front()), frame.substr(1)};
}

Thrown thrown_in(const Reply& reply) {
  try {
    Thrown thrown;
    decode(reply.rest, thrown);
    return thrown;
  } catch (const DecodeError&) {
    throw std::runtime_error("the solution's process sent a reply that nobody can read");
  }
}

[[noreturn]] void rethrow(End end, const Thrown& thrown) {
  switch (end) {
    case End::not_written:
      throw NotWritten(thrown.what);
    case End::decode_error:
      throw DecodeError(thrown.what);
    case End::out_of_memory:
      throw std::bad_alloc();
    case End::invalid_argument:
      throw std::invalid_argument(thrown.what);
    case End::threw_no_exception:
      throw grading::RemoteUnknownException{thrown.description};
    default:
      throw grading::RemoteException(thrown.what, thrown.description);
  }
}

/// Lets the world choose. If it throws, the handler gets an exception, too.
Chosen choose(std::string_view asked, Environment& environment) {
  std::uint64_t options = 0;
  decode(asked, options);
  try {
    return {.value = environment.choose(options)};
  } catch (const std::exception& error) {
    return {.error = error.what()};
  }
}

/// Meanwhile the solution can call functions of the judge.
Reply reply_to(std::string_view request) {
  Reply reply = read(WorkerProcess::mine().call(request));
  while (reply.end == End::calls_back) {
    run_callback(reply.rest);
    reply = read(WorkerProcess::mine().call({}));
  }
  rethrow_from_callbacks();
  return reply;
}

}  // namespace

std::string_view ask(std::string_view request) {
  const Reply reply = reply_to(request);
  if (reply.end != End::returned) rethrow(reply.end, thrown_in(reply));
  return reply.rest;
}

std::string_view ask(std::string_view request, Environment& environment) {
  Reply reply = read(WorkerProcess::mine().call(request));
  while (reply.end == End::chooses) {
    reply = read(WorkerProcess::mine().call(encode(choose(reply.rest, environment))));
  }
  if (reply.end == End::returned) return reply.rest;
  rethrow(reply.end, thrown_in(reply));
}

}  // namespace octet::sealed
