#pragma once

#include <string>

#include "checker/linearizability/history.h"

namespace octet::checker {

/// Parses a Jepsen history with one entry (jepsen_entries.h) per call or return.
///
///     {:process 9, :type :invoke, :f :append, :key "0", :value "x 9 0 y"}
///     {:process 9, :type :ok, :f :append, :key "0", :value "x 9 0 y"}
///     {:process 1, :type :invoke, :f :cas, :value [3 4]}
///     {:process 1, :type :info, :f :cas, :value [3 4], :error :timeout}
///
/// :type is invoke, ok, fail (no effect) or info (unknown outcome), and :f is get, put, append,
/// read, write, cas, enqueue, dequeue, acquire or release. The object is given by :key or by a
/// :value of the form [key value]. Processes are numbered, and each runs one operation at a time.
/// We ignore other fields and the nemesis.
///
/// Throws ParseError if the input is malformed or ambiguous.
History read_text_history(std::string text);

}  // namespace octet::checker
