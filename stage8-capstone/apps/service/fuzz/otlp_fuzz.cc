// Checks that any input is either rejected or parsed into spans that survive a round trip.
#include <exception>

#include "runtime/support/fuzz.h"
#include "stage8-capstone/apps/service/electives/tracing/otlp.h"

extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  using namespace octet::service::app;
  std::vector<SpanRecord> spans;
  try {
    spans = read_otlp({data, size});
  } catch (const std::exception&) {
    return 0;
  }
  octet::fuzz::require(read_otlp(write_otlp("server", spans)).size() == spans.size(),
                       "writing and rereading the spans changed their number");
  return 0;
}
