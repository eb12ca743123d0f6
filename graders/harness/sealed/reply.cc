#include "graders/harness/sealed/reply.h"

#include <exception>
#include <new>
#include <stdexcept>

#include "graders/harness/sandbox/diagnostics/uncaught.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/sandbox/worker/worker_process.h"
#include "graders/harness/sealed/callbacks.h"
#include "graders/harness/sealed/protocol.h"
#include "runtime/check.h"
#include "runtime/codec/bytes.h"

namespace octet::sealed {
namespace {

struct Reply {
  ReplyStatus status = ReplyStatus::threw;
  std::string_view payload;
};

Reply read(std::string_view frame) {
  if (frame.empty()) throw std::runtime_error("the solution's process sent an empty reply");
  return {static_cast<ReplyStatus>(frame.front()), frame.substr(1)};
}

ExceptionInfo thrown_in(const Reply& reply) {
  try {
    ExceptionInfo thrown;
    decode(reply.payload, thrown);
    return thrown;
  } catch (const DecodeError&) {
    throw std::runtime_error("the solution's process sent a malformed reply");
  }
}

[[noreturn]] void rethrow(ReplyStatus status, const ExceptionInfo& thrown) {
  switch (status) {
    case ReplyStatus::not_written:
      throw NotWritten(thrown.what);
    case ReplyStatus::decode_error:
      throw DecodeError(thrown.what);
    case ReplyStatus::out_of_memory:
      if (auto* const report = grading::report()) report->has_failed_to_allocate = true;
      throw std::bad_alloc();
    case ReplyStatus::invalid_argument:
      throw std::invalid_argument(thrown.what);
    case ReplyStatus::threw_unknown:
      throw grading::RemoteUnknownException{thrown.description};
    default:
      throw grading::RemoteException(thrown.what, thrown.description);
  }
}

/// Serves a handler's choose() call, forwarding any exception to the handler.
ChoiceReply choose(std::string_view asked, Environment& environment) {
  std::uint64_t options = 0;
  decode(asked, options);
  try {
    return {.value = environment.choose(options)};
  } catch (const std::exception& error) {
    return {.error = error.what()};
  }
}

/// Sends a request and serves the solution's callbacks until the final reply arrives.
Reply reply_to(std::string_view request) {
  Reply reply = read(WorkerProcess::current().call(request));
  while (reply.status == ReplyStatus::calls_back) {
    run_callback(reply.payload);
    reply = read(WorkerProcess::current().call({}));
  }
  rethrow_from_callbacks();
  return reply;
}

}  // namespace

std::string_view round_trip(std::string_view request) {
  const Reply reply = reply_to(request);
  if (reply.status != ReplyStatus::returned) rethrow(reply.status, thrown_in(reply));
  return reply.payload;
}

std::string_view round_trip(std::string_view request, Environment& environment) {
  Reply reply = read(WorkerProcess::current().call(request));
  while (reply.status == ReplyStatus::chooses) {
    reply = read(WorkerProcess::current().call(encode(choose(reply.payload, environment))));
  }
  if (reply.status == ReplyStatus::returned) return reply.payload;
  rethrow(reply.status, thrown_in(reply));
}

}  // namespace octet::sealed
