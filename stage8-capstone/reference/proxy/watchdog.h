#pragma once

#include <asio/io_context.hpp>
#include <memory>

#include "message_reader.h"

namespace octet::service {

struct RequestContext;

/// Aborts the connection to an upstream when nobody waits for its response any more. It looks every
/// second. To read from the client meanwhile would cost each request much more, and so would a new
/// timer.
class Watchdog : public std::enable_shared_from_this<Watchdog> {
 public:
  Watchdog(asio::io_context& io, Connection& upstream) : upstream_(upstream), timer_(io) {}

  /// From now on the connection serves this request.
  void begin(const RequestContext& context);
  void end() { context_ = nullptr; }

 private:
  void wait();
  void check();

  Connection& upstream_;
  const RequestContext* context_ = nullptr;  // null while the connection is idle
  Timer timer_;
};

}  // namespace octet::service
