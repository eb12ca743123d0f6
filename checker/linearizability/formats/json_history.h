#pragma once

#include <string_view>

#include "checker/linearizability/history.h"
#include "runtime/trace/trace.h"

/// Histories in the format of runtime/trace/history.h, with these operations:
///
///     of         op       arguments                     result if "ok"
///     a key      Get      {"key":"x"}                   {"value":"ab"}; null if there is no value
///                Put      {"key":"x","value":"a"}
///                Append   {"key":"x","value":"b"}
///                Cas      {"key":"x","expected":"a",    {"swapped":true}
///                          "value":"b"}
///     register   Read     {}                            {"value":7}; null before the first write
///                Write    {"value":7}
///     queue      Enqueue  {"value":"a"}
///                Dequeue  {}                            {"value":"a"}; null if the queue was empty
///     lock       Acquire  {}                            {"acquired":false} if a client has it
///                Release  {}
///
/// "key" names the object. Without it there is a single object with an empty name. Other arguments
/// must be null, and other results are ignored. 7 equals 7.0, and null differs from "".
///
/// - A failed operation is left out. An unknown one may take effect at any time after its call, or
///   never. One that is "ok" must have a return.
/// - We order operations by their "events" numbers if all are present, and otherwise by time,
///   treating equal times as concurrent.
/// - A client has one operation at a time. After an operation without a return it may start
///   another.
namespace octet::checker {

/// Throws ParseError if the input is malformed.
History read_json_history(std::string_view text);

/// Extracts the client history from a trace, using event numbers for Operation::line. Throws
/// ParseError.
History history_of(const trace::Trace& trace);

}  // namespace octet::checker
