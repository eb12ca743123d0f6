#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "stage8-capstone/apps/service/opening-night/options.h"
#include "stage8-capstone/apps/service/opening-night/record.h"

namespace octet::service::app::night {

struct Verdict {
  Outcome outcome = Outcome::no_result;
  std::string headline;              // "448 seats, 39 faults, none lost or sold twice"
  std::vector<std::string> reasons;  // what was checked, or what went wrong, as sentences
};

/// A night is *wrong* only on evidence that no delay could have produced: a discrepancy in the
/// books, or a crash in the solution. It is *clean* only if every check has been made, and on
/// enough sales to mean something. Anything else, including every timeout, is *no result*.
Verdict judge(const Record& record);

/// Returns "clean", "wrong" or "no-result".
std::string_view name_of(Outcome outcome);

/// A way in which the sources of the books can contradict each other.
struct Discrepancy {
  std::string name;       // in books_job.h
  std::string predicate;  // "sold twice"
  std::string rule;       // "8k.1"
};

/// Lists all of them, starting with the gravest.
const std::vector<Discrepancy>& discrepancies();

}  // namespace octet::service::app::night
