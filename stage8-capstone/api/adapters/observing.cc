#include "observing/histogram.h"
#include "observing/tracing.h"
#include "stage8-capstone/api/new_traces.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

class ErasedHistogram final : public AnyHistogram {
 public:
  void add(Clock::duration duration) override { histogram_.add(duration); }
  void add_all(const std::vector<Clock::duration>& durations) override {
    for (const Clock::duration duration : durations) histogram_.add(duration);
  }
  void merge(const AnyHistogram& other) override {
    histogram_.merge(dynamic_cast<const ErasedHistogram&>(other).histogram_);
  }
  std::uint64_t count() const override { return histogram_.count(); }
  Clock::duration percentile(double percent) const override {
    return histogram_.percentile(percent);
  }

 private:
  Histogram histogram_;
};

}  // namespace

std::unique_ptr<AnyHistogram> make_histogram() {
  return std::make_unique<ErasedHistogram>();
}

Span call_begin_span(const std::optional<std::string>& header, std::uint64_t random) {
  Span span = begin_span(header, random);
  if (on_new_trace && span.parent_id.empty()) on_new_trace(span);
  return span;
}

std::string call_traceparent(const Span& span) {
  return traceparent(span);
}

}  // namespace octet::service
