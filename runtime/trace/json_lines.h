#pragma once

#include <cstdint>
#include <istream>
#include <ostream>
#include <stdexcept>
#include <string>
#include <string_view>

#include "runtime/trace/trace.h"

/// Traces as files of JSON lines. The first line is the head, with the format's version. Then comes
/// one line for each event. The last line has the number of events, so that a reader notices a file
/// that was cut off.
///
///     {"octet_trace":1,"title":"Ping.Lost","world":"simulator","seed":7,"nodes":[1,2],...}
///     {"n":1,"at":0,"kind":"start","node":1}
///     {"n":2,"at":0,"kind":"input","node":1,"name":"Ask","content":{"whom":2},"state":{"asked":1}}
///     {"n":3,"at":0,"kind":"send","node":1,"peer":2,"id":1,"cause":2,"name":"Ping",...}
///     {"events":3}
///
/// Empty fields are left out, and so are empty lists of clients and groups. `at` is in
/// nanoseconds. Equal traces have equal bytes.
namespace octet::trace {

constexpr int format_version = 1;

/// The file in which a grader leaves the run of a test: "Paxos.Restarts.seed7.trace".
std::string file_name(std::string_view test, std::uint64_t seed);

/// Says in a sentence what is wrong with a file.
struct ParseError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

void write_json_lines(std::ostream& out, const Trace& trace);

/// Throws ParseError.
Trace read_json_lines(std::istream& in);

}  // namespace octet::trace
