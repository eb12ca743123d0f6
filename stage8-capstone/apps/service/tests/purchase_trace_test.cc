// Follows a purchase through all tiers of the real service.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "stage8-capstone/apps/service/tests/programs.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app {
namespace {

/// Buys a seat and returns the picture of its trace, or an empty string if the purchase has failed.
std::string trace_of_purchase(RunningService& service, int number) {
  const std::string order =
      fmt::format("/seats?section={}&seat={}&customer=70", number / 64, number % 64);
  const auto response = service.visit({.method = "PUT", .target = order});
  if (!response || response->status != 200) return {};

  service.let_time_pass(std::chrono::seconds(2));
  return service.page("/trace/" + find_header(response->headers, "Trace").value_or(""));
}

/// Since a busy server drops spans, we keep buying until one trace is complete.
TEST(PurchaseTrace, ReachesFromItsRootToThePayment) {
  RunningService service(reference_programs());
  int purchases = 0;
  std::string picture;
  const auto shows = [&](const char* text) { return picture.find(text) != std::string::npos; };

  service.wait_until("a trace has a root and the provider's span", [&] {
    picture = trace_of_purchase(service, purchases++);
    return shows("<title>request: ") && shows("<title>POST /charges: ");
  });

  EXPECT_FALSE(shows("section=")) << "a span's name contains the query";
}

}  // namespace
}  // namespace octet::service::app
