#pragma once

#include <string>

#include "checker/linearizability/history.h"

namespace octet::checker {

/// Reads a history in EDN, as Jepsen writes it: a map for each call and each return, in order.
///
///     {:process 9, :type :invoke, :f :append, :key "0", :value "x 9 0 y"}
///     {:process 9, :type :ok, :f :append, :key "0", :value "x 9 0 y"}
///     {:process 1, :type :invoke, :f :cas, :value [3 4]}
///     {:process 1, :type :info, :f :cas, :value [3 4], :error :timeout}
///
/// :type is invoke, ok, fail (it has no effect) or info (its outcome is unknown). :f is get, put,
/// append, read, write, cas, enqueue, dequeue, acquire or release. The object is the :key, or the
/// first part of a :value [key value]. A process is a client with one operation at a time. Other
/// fields, and processes without a number, are ignored.
///
/// The maps may be in brackets and have tags. Lines such as "1 :invoke :read nil", with or without
/// the beginning of a line of a log, are read, too. Throws ParseError.
History read_text_history(std::string text);

}  // namespace octet::checker
