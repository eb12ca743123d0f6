// Tests what a customer sees on the frontend's pages.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/tests/frontend_fixture.h"
#include "stage8-capstone/apps/service/web/fields.h"

namespace octet::service::app::frontend_tests {
namespace {

/// The ledger after customer 70 has paid for seat 5 in sections 0 and 1, and customer 1 for seat 6.
constexpr const char* three_charges = R"({"35845": 1, "35909": 1, "518": 1})";

/// Keeps cookies and follows redirects.
class Browser {
 public:
  explicit Browser(Service& service) : service_(service) {}

  /// Returns the body of the page that the request leads to.
  std::string load(const http::Request& request) {
    const http::Response response = send(request);
    keep_cookies(response);
    latest_ = request;

    const auto location = find_header(response.headers, "Location");
    return location ? load({.target = *location}) : response.body;
  }

  std::string reload() { return load(latest_); }

  /// Submits the form of `page`, which shows section 0.
  std::string choose_seat(const std::string& page, int seat) {
    const std::string form = fmt::format("customer={}&hall={}&seat={}", field_of(page, "customer"),
                                         field_of(page, "hall"), seat);
    return load({.method = "POST", .body = form});
  }

  // The two halves of a request, between which another tab can do something.

  http::Response send(http::Request request) {
    std::string cookies = "a=b";
    for (const auto& [name, cookie] : cookies_) cookies += "; " + cookie;
    request.headers = {{"Cookie", cookies}};
    return service_.ask({request}).at(0);
  }

  void keep_cookies(const http::Response& response) {
    for (const auto& [header, value] : response.headers) {
      if (header != "Set-Cookie") continue;
      cookies_[value.substr(0, value.find('='))] = value.substr(0, value.find(';'));
    }
  }

  static std::string field_of(const std::string& page, const std::string& name) {
    const std::string before = fmt::format(R"(name="{}" value=")", name);
    const std::size_t begin = page.find(before) + before.size();
    return page.substr(begin, page.find('"', begin) - begin);
  }

 private:
  Service& service_;
  std::map<std::string, std::string> cookies_;  // NAME=VALUE, by name
  http::Request latest_;
};

/// Returns the customer of each order that has reached the gateway.
std::vector<std::string> customers_of_orders(const Service& service) {
  std::vector<std::string> customers;
  for (const std::string& target : service.gateway.targets) {
    if (target.contains("customer=")) customers.push_back(form_value(target, "customer"));
  }
  return customers;
}

TEST(Frontend, APurchaseIsOnTheNextPage) {
  const FakeClock clock;
  Service service;
  EXPECT_FALSE(service.browse("/").contains(taken_seat));

  EXPECT_TRUE(service.ask({purchase}).at(0).body.contains("Seat 5 is yours"));
  EXPECT_EQ(service.gateway.targets.at(1), "/seats?section=0&seat=5&customer=70");
  EXPECT_TRUE(service.browse("/").contains(taken_seat));
}

TEST(Frontend, AnUnconfirmedPurchaseOffersTheSameOrderAgain) {
  Service service;
  service.gateway.status = 429;
  const std::string page = service.ask({purchase}).at(0).body;
  EXPECT_TRUE(page.contains(R"(name="customer" value="70")"));
  EXPECT_TRUE(page.contains(R"(value="5">Try again)"));
}

TEST(Frontend, ACustomerSeesWhichSeatsAreHers) {
  Service service;
  service.ledger.body = three_charges;
  service.cookie = "customer=70";

  const std::string page = service.browse("/");
  EXPECT_TRUE(page.contains("Your seats: 5 in section 0; 5 in section 1<"));
  EXPECT_TRUE(page.contains(R"(value="5" disabled class="yours")"));
  EXPECT_TRUE(page.contains(R"(value="6" disabled>)"));
}

TEST(Frontend, WithoutTheLedgerNoSeatIsCalledHersOrUnpaid) {
  Service service;
  service.ledger.status = 503;
  service.gateway.taken = {5};
  service.cookie = "customer=70";

  const std::string page = service.browse("/");
  EXPECT_TRUE(page.contains("look up which seats are yours"));
  EXPECT_TRUE(page.contains(R"(value="5" disabled>)"));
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
  EXPECT_TRUE(service.browse("/?section=3").contains(finish_button));

  service.ledger.body = three_charges;
  EXPECT_FALSE(service.browse("/?section=3").contains(finish_button));
}

TEST(Frontend, AnUnpaidSeatCanBeOrderedAgainWithoutACookieForIt) {
  Service service;
  service.gateway.taken = {5};
  service.cookie = "customer=70; unfinished-1=512.x..-1";

  const std::string page = service.browse("/");
  EXPECT_TRUE(page.contains(R"(value="5" class="unpaid")"));
  EXPECT_FALSE(page.contains("Finish buying"));
}

TEST(Frontend, ReloadingAConfirmationOrdersNothing) {
  Service service;
  service.ledger.body = three_charges;
  Browser browser(service);
  browser.keep_cookies({.headers = {{"Set-Cookie", "customer=70"}}});
  EXPECT_TRUE(browser.choose_seat(browser.load({}), 5).contains("Seat 5 is yours"));

  EXPECT_TRUE(browser.reload().contains("Seat 5 is yours"));

  service.change_frontend(/*hall_key=*/2);
  service.ledger.body = "{}";
  EXPECT_TRUE(browser.reload().contains("for another hall"));
  EXPECT_EQ(customers_of_orders(service).size(), 1u);
}

TEST(Frontend, AFailedOrderCanBeRepeatedOnlyInItsOwnHall) {
  Service service;
  Browser browser(service);
  const std::string seat_map = browser.load({});
  service.gateway.status = 429;
  browser.choose_seat(seat_map, 5);
  browser.reload();
  EXPECT_EQ(customers_of_orders(service).size(), 2u);

  service.change_frontend(/*hall_key=*/2);
  EXPECT_TRUE(browser.reload().contains("for another hall"));
  EXPECT_EQ(customers_of_orders(service).size(), 2u);
}

TEST(Frontend, AnUnfinishedOrderStaysWithItsHall) {
  Service service;
  Browser browser(service);
  const std::string seat_map = browser.load({});
  service.gateway.status = 429;
  browser.choose_seat(seat_map, 5);

  service.gateway.status = 200;
  service.change_frontend(/*hall_key=*/2);
  const std::string other_hall = browser.load({});
  EXPECT_FALSE(other_hall.contains("Finish buying"));
  browser.choose_seat(other_hall, 5);

  service.change_frontend(/*hall_key=*/1);
  EXPECT_TRUE(browser.load({}).contains("Finish buying"));
}

TEST(Frontend, TheLedgerOverrulesTheAddressOfAConfirmation) {
  Service service;
  service.ledger.body = three_charges;
  service.cookie = "customer=70";
  const std::string address = "/?section=0&hall=1&confirmed=6";
  EXPECT_TRUE(service.browse(address).contains("no payment of yours for seat 6"));

  service.ledger.status = 503;
  EXPECT_TRUE(service.browse(address).contains("Seat 6 is yours"));
}

TEST(Frontend, TabsThatOpenAtOnceBuyAsOneCustomer) {
  Service service;
  Browser browser(service);
  const std::vector<http::Response> tabs = {browser.send({}), browser.send({}), browser.send({})};

  // The third tab finishes loading only after she has bought a seat in the first.
  browser.keep_cookies(tabs[0]);
  browser.keep_cookies(tabs[1]);
  browser.choose_seat(tabs[0].body, 1);
  browser.keep_cookies(tabs[2]);
  browser.choose_seat(tabs[1].body, 2);
  browser.choose_seat(tabs[2].body, 3);

  const std::string customer = Browser::field_of(browser.load({}), "customer");
  EXPECT_EQ(customers_of_orders(service), std::vector(3, customer));
}

TEST(Frontend, OnlyABrowserGetsErrorsAsPages) {
  Service service;
  service.gateway.status = 404;
  const auto responses = service.ask(
      {{.target = "/nothing", .headers = {{"Accept", "text/html,*/*"}}}, {.target = "/nothing"}});

  EXPECT_EQ(responses[0].status, 404u);
  EXPECT_EQ(find_header(responses[0].headers, "Content-Type"), "text/html; charset=utf-8");
  EXPECT_EQ(find_header(responses[1].headers, "Content-Type"), "application/json");
}

TEST(Frontend, ABadAddressGetsAPage) {
  Service service;
  const http::Response response = service.ask({{.target = "/?section=8"}}).at(0);
  EXPECT_EQ(find_header(response.headers, "Content-Type"), "text/html; charset=utf-8");
  EXPECT_TRUE(response.body.contains("section must be a number from 0 to 7"));
}

TEST(Frontend, ABrowserRemainsTheSameCustomer) {
  Service service;
  const http::Response first = service.ask({{.target = "/"}}).at(0);
  const std::string given = find_header(first.headers, "Set-Cookie").value_or("");
  service.cookie = given.substr(0, given.find(';'));

  const std::string field =
      fmt::format(R"(name="customer" value="{}")", form_value(service.cookie, "customer"));
  EXPECT_TRUE(first.body.contains(field));
  EXPECT_TRUE(service.browse("/").contains(field));
}

}  // namespace
}  // namespace octet::service::app::frontend_tests
