#pragma once

#include <string>
#include <string_view>

#include "stage8-capstone/api/solution.h"

namespace octet::service::app {

/// An optional dependency on one of the student's parts, without which the service degrades
/// gracefully.
struct Part {
  std::string_view id;           // "8f"
  std::string_view degradation;  // what happens while the part is unimplemented
  void (*probe)();               // calls all functions that the service needs

  /// Also false if the probe crashes, which this process survives.
  bool is_written() const;
};

extern const Part health_part;
extern const Part proxy_part;
extern const Part box_office_part;
extern const Part deadline_part;
extern const Part sessions_part;
extern const Part cache_part;
extern const Part limiter_part;
extern const Part resolver_part;
extern const Part histogram_part;
extern const Part tracing_part;

/// Describes the unwritten or crashing code that an algorithm of part 8a reaches when it picks its
/// first host, or returns an empty string.
std::string missing_code(Algorithm algorithm);

/// Creates a substitute for part 8d that buffers whole messages and routes them with 8a and 8b.
std::unique_ptr<AnyProxy> make_stand_in_proxy(asio::io_context& io, asio::ip::tcp::endpoint at,
                                              const ProxyConfig& config);

/// Prints the unimplemented parts and the consequences of running without each.
void print_missing_parts();

}  // namespace octet::service::app
