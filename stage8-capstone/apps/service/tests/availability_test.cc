// Shows that the service has no single point of failure, apart from the payment provider.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <set>

#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"
#include "stage8-capstone/apps/service/tests/programs.h"

namespace octet::service::app {
namespace {

using nlohmann::json;

/// Returns the crowd's numbers for the latest second.
json latest_numbers(RunningService& service) {
  const json sample = service.state().at("history").back();
  return sample.at("isFromCrowd") == true ? sample.at("numbers") : json::object();
}

/// Waits for a whole second, after this call, in which the crowd's goodput is at least 95%.
void await_goodput(RunningService& service) {
  service.let_time_pass(std::chrono::seconds(2));
  service.wait_until("goodput is back", [&] {
    const json numbers = latest_numbers(service);
    const double offered = numbers.value("rate", 0.0);
    return offered > 0 && numbers.value("goodput", 0.0) >= 0.95 * offered;
  });
}

void expect_each_seat_paid_once(const json& ledger) {
  std::set<std::uint64_t> seats;
  for (const auto& charge : ledger.items()) {
    EXPECT_EQ(charge.value(), 1) << "order " << charge.key();
    EXPECT_TRUE(seats.insert(std::stoull(charge.key()) % seat_count).second)
        << "the seat of order " << charge.key() << " was sold twice";
  }
  EXPECT_FALSE(seats.empty());
}

/// How quickly goodput returns depends on the machine, so we print that time without judging it.
TEST(Availability, TheCrowdOutlivesEachServer) {
  RunningService service(reference_programs());
  service.click("/crowd/steady");
  await_goodput(service);

  const json servers = service.state().at("servers");
  for (const json& server : servers) {
    const std::string name = server.at("name");
    if (server.at("tier") == "providers") continue;

    const Clock::time_point killed = Clock::now();
    service.click("/kill/" + name);
    await_goodput(service);
    const std::chrono::duration<double> taken = Clock::now() - killed;
    fmt::print("without {}, goodput is back within {:.1f} s\n", name, taken.count());

    service.click("/start/" + name);
    await_goodput(service);
  }

  expect_each_seat_paid_once(service.state().at("hall").at("charges"));
}

TEST(Availability, TheChartShowsAnOutageAtTheEntrance) {
  RunningService service(reference_programs());
  service.click("/crowd/steady");
  service.click("/kill/balancer-1");
  service.click("/kill/balancer-1b");

  service.wait_until("all of the crowd's requests fail", [&] {
    const json numbers = latest_numbers(service);
    return numbers.value("rate", 0) > 0 && numbers.value("goodput", 0) == 0;
  });
}

TEST(Availability, TheServersOutliveTheDashboard) {
  RunningService service(reference_programs());
  service.click("/add/frontends");
  service.click("/kill/server-1");
  service.buy_seat();

  service.click("/kill/dashboard");
  service.buy_seat();

  service.wait_until("the new dashboard shows both sales",
                     [&] { return service.state().at("hall").at("charges").size() == 2; });
  EXPECT_EQ(service.server("frontend-4").at("condition"), "up");
  EXPECT_EQ(service.server("server-1").at("condition"), "down");
}

TEST(Availability, TheNextDashboardKeepsTheOperatorsChoices) {
  RunningService service(reference_programs());
  service.click("/remove/frontend-2");
  service.wait_until("frontend-2 is gone", [&] {
    return !service.state().at("servers").dump().contains(R"("name":"frontend-2")");
  });
  service.click("/drain/frontend-3");
  service.click("/algorithm/balancer-1/round-robin");

  service.click("/kill/dashboard");

  EXPECT_THROW(service.server("frontend-2"), std::runtime_error);
  EXPECT_EQ(service.server("frontend-3").at("isDrained"), true);
  EXPECT_EQ(service.server("balancer-1b").at("algorithm"), "round-robin");
}

TEST(Availability, SeatsSellWithoutAnyPiece) {
  Programs programs = reference_programs();
  programs.pieces = {};
  RunningService service(programs);
  service.buy_seat();

  std::set<int> missing;
  const json stages = service.state().at("stages");
  for (const json& stage : stages) {
    if (stage.at("origin") == "missing") missing.insert(stage.at("number").get<int>());
  }
  EXPECT_EQ(missing, (std::set{1, 5, 6, 7}));
}

TEST(Availability, SeatsSellWhileEveryPieceCrashes) {
  Programs programs = reference_programs();
  programs.pieces = {"false", "false", "false", "false"};
  RunningService service(programs);
  service.buy_seat();

  service.wait_until("a frontend names the parts that have stopped", [&] {
    const std::string status = service.server("frontend-1").at("status").dump();
    return status.find("(5b) has stopped") != status.npos &&
           status.find("(7a, 7b) has stopped") != status.npos;
  });
}

}  // namespace
}  // namespace octet::service::app
