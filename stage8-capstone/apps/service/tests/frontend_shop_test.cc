// Tests what a customer sees on the frontend's pages.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string>

#include "stage8-capstone/apps/service/tests/frontend_fixture.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app::frontend_tests {
namespace {

/// The ledger after customer 70 has paid for seat 5 in sections 0 and 1, and customer 1 for seat 6.
constexpr const char* three_charges = R"({"35845": 1, "35909": 1, "518": 1})";

TEST(Frontend, APurchaseIsOnTheNextPage) {
  const FakeClock clock;
  Service service;
  EXPECT_FALSE(has(service.browse("/"), taken_seat));

  EXPECT_TRUE(has(service.ask({purchase}).at(0).body, "Seat 5 is yours"));
  EXPECT_EQ(service.gateway.targets.at(1), "/seats?section=0&seat=5&customer=70");
  EXPECT_TRUE(has(service.browse("/"), taken_seat));
}

TEST(Frontend, AnUnconfirmedPurchaseOffersTheSameOrderAgain) {
  Service service;
  service.gateway.status = 429;
  const std::string page = service.ask({purchase}).at(0).body;
  EXPECT_TRUE(has(page, R"(name="customer" value="70")"));
  EXPECT_TRUE(has(page, R"(value="5">Try again)"));
}

TEST(Frontend, ACustomerSeesWhichSeatsAreHers) {
  Service service;
  service.ledger.body = three_charges;
  service.cookie = "customer=70";

  const std::string page = service.browse("/");
  EXPECT_TRUE(has(page, "Your seats: 5 in section 0; 5 in section 1<"));
  EXPECT_TRUE(has(page, R"(value="5" disabled class="yours")"));
  EXPECT_TRUE(has(page, R"(value="6" disabled>)"));
}

TEST(Frontend, WithoutTheLedgerNoSeatIsCalledHersOrUnpaid) {
  Service service;
  service.ledger.status = 503;
  service.gateway.taken = {5};
  service.cookie = "customer=70";

  const std::string page = service.browse("/");
  EXPECT_TRUE(has(page, "look up which seats are yours"));
  EXPECT_TRUE(has(page, R"(value="5" disabled>)"));
}

TEST(Frontend, AFailedPurchaseCanBeFinishedFromAnyLaterPage) {
  Service service;
  service.gateway.status = 429;
  const http::Request first_attempt{
      .method = "POST", .headers = {{"Cookie", "customer=70"}}, .body = purchase.body};
  const auto given = find_header(service.ask({first_attempt}).at(0).headers, "Set-Cookie");
  service.cookie = "customer=70; " + given.value().substr(0, given->find(';'));

  service.gateway.status = 200;
  const std::string finish_button = R"(value="5" formaction="/?section=0">Finish)";
  EXPECT_TRUE(has(service.browse("/?section=3"), finish_button));

  service.ledger.body = three_charges;
  EXPECT_FALSE(has(service.browse("/?section=3"), finish_button));
}

TEST(Frontend, AnUnpaidSeatCanBeOrderedAgainWithoutACookieForIt) {
  Service service;
  service.gateway.taken = {5};
  service.cookie = "customer=70; unfinished=512.x..-1";

  const std::string page = service.browse("/");
  EXPECT_TRUE(has(page, R"(value="5" class="unpaid")"));
  EXPECT_FALSE(has(page, "Finish buying"));
}

TEST(Frontend, ABadAddressGetsAPage) {
  Service service;
  const http::Response response = service.ask({{.target = "/?section=8"}}).at(0);
  EXPECT_EQ(find_header(response.headers, "Content-Type"), "text/html; charset=utf-8");
  EXPECT_TRUE(has(response.body, "section must be a number from 0 to 7"));
}

TEST(Frontend, ABrowserRemainsTheSameCustomer) {
  Service service;
  const http::Response first = service.ask({{.target = "/"}}).at(0);
  const std::string given = find_header(first.headers, "Set-Cookie").value_or("");
  service.cookie = given.substr(0, given.find(';'));

  const std::string field =
      fmt::format(R"(name="customer" value="{}")", form_value(service.cookie, "customer"));
  EXPECT_TRUE(has(first.body, field));
  EXPECT_TRUE(has(service.browse("/"), field));
}

}  // namespace
}  // namespace octet::service::app::frontend_tests
