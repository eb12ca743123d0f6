// Runs short opening nights on our solution, and on solutions with one planted mistake.
#include <gtest/gtest.h>

#include "stage8-capstone/apps/service/tests/programs.h"

namespace octet::service::app {
namespace {

using nlohmann::json;

/// Runs nights until one has a result, which takes several only on a busy machine. Returns its
/// outcome.
std::string run_night(RunningService& service) {
  constexpr int max_nights = 3;

  json result;
  for (int night = 0; night < max_nights; ++night) {
    service.click("/night/open");
    service.wait_until("the night is over", [&] {
      result = service.state().at("night").at("result");
      return !result.is_null();
    });
    if (result.at("outcome") != "no-result") return result.at("outcome");
  }
  throw std::runtime_error("no night has had a result: " + result.at("reasons").dump());
}

void expect_wrong_seat(const Programs& programs, const std::string& discrepancy) {
  RunningService service(programs);
  EXPECT_EQ(run_night(service), "wrong");

  const std::string receipt = service.page("/night/receipt.html");
  EXPECT_NE(receipt.find(discrepancy), receipt.npos) << receipt;
  EXPECT_NE(receipt.find("in the order of the hybrid clocks"), receipt.npos) << receipt;
  EXPECT_NE(receipt.find("receives the order of customer"), receipt.npos) << receipt;
}

Programs with_office_mistake(int mutant) {
  Programs programs = reference_programs();
  programs.service = PLANTED_OFFICE;
  programs.mutant = mutant;
  return programs;
}

/// Waits until the dashboard has found exactly these seats in the store, and a charge for each.
void await_hall(RunningService& service, const json& seats) {
  service.wait_until("the hall has the seats " + seats.dump(), [&] {
    const json hall = service.state().at("hall");
    return hall.at("taken") == seats && hall.at("charges").size() == seats.size();
  });
}

TEST(Night, OurSolutionIsCleanTwiceInARowAndKeepsItsOwnHall) {
  RunningService service(reference_programs());
  service.buy_seat();
  EXPECT_EQ(run_night(service), "clean");
  await_hall(service, json::array({0}));

  service.buy_seat();
  EXPECT_EQ(run_night(service), "clean");
  await_hall(service, json::array({0, 1}));
}

TEST(Night, ADashboardThatDiesDuringTheNightLeavesTheUsualHallBehind) {
  RunningService service(reference_programs());
  service.buy_seat();
  service.click("/night/open");
  service.wait_until("the night has sold a seat", [&] {
    return service.state().value("/night/progress/confirmed"_json_pointer, 0) > 0;
  });

  service.kill_dashboard();

  await_hall(service, json::array({0}));
}

TEST(Night, CatchesAStoreThatForgetsItsLog) {
  Programs programs = reference_programs();
  programs.kv_node = PLANTED_STORE;
  programs.mutant = 331;
  expect_wrong_seat(programs, "not held for the buyer after a restart (8k.3)");
}

TEST(Night, CatchesABoxOfficeThatSellsASeatTwice) {
  expect_wrong_seat(with_office_mistake(1129), "sold twice (8k.1)");
}

TEST(Night, CatchesABoxOfficeThatChargesTwice) {
  expect_wrong_seat(with_office_mistake(1109), "charged twice to the same order (8k.2)");
}

TEST(Hall, ShowsSeatsThatAreTakenButUnpaidUntilANewOneOpens) {
  RunningService service(reference_programs());
  const auto taken = [&] { return service.state().at("hall").at("taken"); };
  service.click("/kill/provider-1");

  service.wait_until("the store has the seat", [&] {
    service.visit({.method = "PUT", .target = "/seats?section=1&seat=2&customer=3"});
    return taken() == json::array({66});
  });
  EXPECT_TRUE(service.state().at("hall").at("charges").empty());

  service.click("/start/provider-1");
  service.wait_until("the hall calls it unpaid",
                     [&] { return service.state().at("hall").at("unpaid") == json::array({66}); });
  EXPECT_EQ(service.close_books().at("report").at("totals").at("unpaid"), 1);

  service.click("/hall/new");
  service.wait_until("the store is empty", [&] { return taken() == json::array(); });
}

}  // namespace
}  // namespace octet::service::app
