// Shows that each earlier stage has a real job in the service. For every stage, one test performs
// the experiment of lessons/one-request.md, and another repeats it with a mistake in that stage.
#include <gtest/gtest.h>

#include <algorithm>
#include <ranges>
#include <tuple>

#include "stage8-capstone/apps/service/tests/programs.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

using nlohmann::json;
using Texts = std::vector<std::string>;

Programs with_mistake(std::string Pieces::* piece, const char* program, int mutant) {
  Programs programs = reference_programs();
  programs.pieces.*piece = program;
  programs.mutant = mutant;
  return programs;
}

// Stages 1 and 2: the logs.

const Texts causal_order = {"received", "forwarded", "charging",
                            "charged",  "confirmed", "answered"};

/// Buys seats until a purchase needs no retry, and returns its records.
json records_of_a_purchase(RunningService& service) {
  for (;;) {
    const int seat = service.buy_seat();

    json records;
    service.wait_until("the dashboard shows the purchase", [&] {
      const json purchase = service.state().at("purchase");
      if (purchase.is_null() || purchase.at("seat") != seat) return false;
      records = purchase.at("records");
      return records.size() >= causal_order.size();
    });

    std::set<std::string> events;
    for (const json& record : records) events.insert(record.at("event"));
    const std::set<std::string> expected(causal_order.begin(), causal_order.end());
    if (records.size() == expected.size() && events == expected) return records;
  }
}

Texts events_by_timestamp(const json& records) {
  std::vector<json> sorted(records.begin(), records.end());
  std::ranges::sort(sorted, {}, [](const json& record) {
    return std::tuple(record.at("timeUs").get<std::int64_t>(), record.at("counter").get<int>());
  });

  Texts events;
  for (const json& record : sorted) events.push_back(record.at("event"));
  return events;
}

TEST(Sockets, ARestartedCollectorReceivesWhatItHasMissed) {
  RunningService service(reference_programs());
  service.click("/kill/collector-1");
  service.click("/kill/collector-2");
  const int seat = service.buy_seat();

  service.click("/start/collector-2");
  service.wait_until("the purchase appears",
                     [&] { return service.state()["purchase"].is_object(); });
  EXPECT_EQ(service.state()["purchase"]["seat"], seat);
}

TEST(Sockets, TheWrongByteOrderLosesTheLogs) {
  RunningService service(with_mistake(&Pieces::collector, PLANTED_COLLECTOR, 107));
  service.buy_seat();

  EXPECT_EQ(service.close_books().value("problem", ""), "no log collector (1a) responds");
  EXPECT_TRUE(service.state().at("purchase").is_null());
}

TEST(Clocks, APurchaseAppearsInCausalOrder) {
  RunningService service(reference_programs());
  EXPECT_EQ(events_by_timestamp(records_of_a_purchase(service)), causal_order);
}

TEST(Clocks, IgnoringMessagesPutsEffectsBeforeTheirCauses) {
  Programs programs = reference_programs();
  programs.service = PLANTED_CLOCK;
  programs.mutant = 961;
  RunningService service(programs);

  // A purchase that takes longer than the skew is in order by accident.
  service.wait_until("a purchase is out of order", [&] {
    return events_by_timestamp(records_of_a_purchase(service)) != causal_order;
  });
}

TEST(Clocks, AnExceptionNamesItsFileAndSalesGoOn) {
  Programs programs = reference_programs();
  programs.service = PLANTED_EXCEPTION;
  RunningService service(programs);

  service.buy_seat();

  const std::string problem = service.state().at("stages").at(1).at("problem");
  EXPECT_EQ(
      problem,
      "threw \"the time is too large\" at stage2-clocks-rpc/starter/clocks/hybrid_clock.cc:3");
}

// Stage 3: the hash ring.

constexpr std::uint32_t visitor_count = 300;

/// Returns the frontend of each visitor, from a round in which this many frontends took part.
Texts frontends_of_visitors(RunningService& service, std::size_t frontend_count) {
  Texts frontends;
  service.wait_until("all frontends serve visitors", [&] {
    frontends.clear();
    for (std::uint32_t visitor = 0; visitor < visitor_count; ++visitor) {
      const auto response = service.visit({.target = "/missing"}, visitor);
      const std::string servers = response ? passed_header(*response) : "";
      frontends.push_back(servers.substr(0, servers.find(',')));
    }

    const std::set<std::string> names(frontends.begin(), frontends.end());
    return names.size() == frontend_count && !names.contains("");
  });
  return frontends;
}

double largest_share(const Texts& frontends) {
  std::map<std::string, double> visitors;
  for (const std::string& frontend : frontends) ++visitors[frontend];
  return std::ranges::max(std::views::values(visitors)) / visitor_count;
}

TEST(Ring, AFourthFrontendTakesAboutAQuarterOfTheVisitors) {
  RunningService service(reference_programs());

  // We repeat each round until the ring has settled, since the balancers hear of members at
  // different times.
  Texts before;
  service.wait_until("visitors stay with their frontends", [&] {
    before = frontends_of_visitors(service, 3);
    return before == frontends_of_visitors(service, 3) && largest_share(before) < 0.45;
  });

  service.click("/add/frontends");
  service.wait_until("about a quarter have moved, all of them to the new frontend", [&] {
    const Texts after = frontends_of_visitors(service, 4);
    double moved = 0;
    for (std::uint32_t visitor = 0; visitor < visitor_count; ++visitor) {
      if (after[visitor] == before[visitor]) continue;
      if (after[visitor] != "frontend-4") return false;
      ++moved;
    }
    return moved / visitor_count > 0.15 && moved / visitor_count < 0.35;
  });
}

TEST(Ring, TokensOnHalfOfTheRingOverloadOneFrontend) {
  Programs programs = reference_programs();
  programs.service = PLANTED_RING;
  programs.mutant = 127;
  RunningService service(programs);

  // The first token owns the empty half in addition to its own share.
  service.wait_until("one frontend has most of the visitors",
                     [&] { return largest_share(frontends_of_visitors(service, 3)) > 0.55; });
}

// Stage 5: the membership.

std::string status_of(RunningService& service, const std::string& member) {
  const json status = service.server("balancer-1").at("status");
  return status.value("members", json::object()).value(member, "unknown");
}

void await_status(RunningService& service, const std::string& member, const std::string& status) {
  service.wait_until(member + " is " + status,
                     [&] { return status_of(service, member) == status; });
}

bool is_upstream(RunningService& service, const std::string& frontend) {
  return service.server(frontend).at("numbers").contains("usable");
}

TEST(Swim, AKilledFrontendIsDroppedUntilItRejoins) {
  RunningService service(reference_programs());
  await_status(service, "frontend-2", "alive");

  service.click("/kill/frontend-2");
  await_status(service, "frontend-2", "failed");
  service.wait_until("no balancer lists it", [&] { return !is_upstream(service, "frontend-2"); });

  service.click("/start/frontend-2");
  await_status(service, "frontend-2", "alive");
  service.wait_until("a balancer lists it", [&] { return is_upstream(service, "frontend-2"); });
}

TEST(Swim, ARemovedFrontendLeavesTheGroup) {
  RunningService service(reference_programs());
  await_status(service, "frontend-3", "alive");

  service.click("/remove/frontend-3");

  await_status(service, "frontend-3", "left");
}

TEST(Swim, AFrontendThatAcceptsItsDeathGetsNoTrafficAfterARestart) {
  RunningService service(with_mistake(&Pieces::membership, PLANTED_MEMBERSHIP, 218));
  await_status(service, "frontend-2", "alive");
  service.click("/kill/frontend-2");
  await_status(service, "frontend-2", "failed");

  service.click("/start/frontend-2");
  service.wait_until("it is healthy",
                     [&] { return service.ask_frontend(2, {.target = "/health"}).has_value(); });
  service.let_time_pass(std::chrono::seconds(8));  // a correct member rejoins within about one

  service.wait_until("the balancers still ignore it", [&] {
    return status_of(service, "frontend-2") == "failed" && !is_upstream(service, "frontend-2");
  });
}

// Stage 6: the books.

constexpr int sale_count = 5;

/// Sells some seats, and returns the totals of a report that covers all of them.
json totals_after_sales(RunningService& service, const std::function<void()>& meanwhile) {
  for (int i = 0; i < sale_count; ++i) service.buy_seat();

  json totals;
  service.wait_until("the logs have arrived", [&] {
    totals = service.close_books(meanwhile).value("report", json::object())["totals"];
    return totals.is_object() && totals.value("sales", 0) >= sale_count;
  });
  return totals;
}

TEST(MapReduce, TheTotalsSurviveAKilledWorker) {
  RunningService service(reference_programs());
  const json totals = totals_after_sales(service, [&] { service.click("/books/kill-worker"); });

  EXPECT_EQ(totals.value("sales", 0), sale_count);
  EXPECT_EQ(totals.value("charges", 0), sale_count);
  for (const char* const problem :
       {"lost", "damaged", "uncharged", "unpaid", "unlogged", "notInStore"}) {
    EXPECT_EQ(totals.value(problem, 0), 0) << problem;
  }
}

TEST(MapReduce, SplitsThatCutLinesDisagreeWithASequentialRun) {
  RunningService service(with_mistake(&Pieces::books, PLANTED_BOOKS, 603));
  service.buy_seat();

  service.wait_until("the books reject the job's output", [&] {
    const std::string problem = service.close_books().value("problem", "");
    return problem.find("a sequential run") != problem.npos;
  });
}

TEST(MapReduce, TheReportMentionsASaleWhoseRecordsWereLost) {
  RunningService service(reference_programs());
  service.click("/kill/collector-1");
  service.click("/kill/collector-2");
  service.buy_seat();

  // The records die in the queues of the servers that wrote them.
  for (const char* const server :
       {"gateway-1", "gateway-2", "server-1", "server-2", "server-3", "server-4"}) {
    service.click(std::string("/kill/") + server);
  }
  service.click("/start/collector-1");

  json books;
  service.wait_until("there is a report", [&] {
    books = service.close_books();
    return books.contains("report");
  });
  EXPECT_EQ(books["report"]["totals"].value("unlogged", 0), 1);
}

// Stage 7: the audience.

std::optional<std::uint64_t> views_at(RunningService& service, int frontend) {
  const json status = service.server("frontend-" + std::to_string(frontend)).at("status");
  if (!status.contains("audience")) return std::nullopt;
  return status.at("audience").at("views").get<std::uint64_t>();
}

void await_views(RunningService& service, const std::vector<std::uint64_t>& expected) {
  service.wait_until("the frontends count " + json(expected).dump() + " views", [&] {
    return views_at(service, 1) == expected[0] && views_at(service, 2) == expected[1] &&
           views_at(service, 3) == expected[2];
  });
}

void view_page(RunningService& service, int frontend) {
  ASSERT_TRUE(service.ask_frontend(frontend, {.target = "/?section=1"}));
}

TEST(Crdts, ViewsDivergeInAPartitionAndMergeWithoutTheStore) {
  RunningService service(reference_programs());
  await_views(service, {0, 0, 0});
  service.click("/kill/database-1");
  service.click("/kill/database-2");

  service.click("/partition/frontend-3");
  service.wait_until("the partition is in effect", [&] {
    return service.server("frontend-3").at("status").value("isPartitioned", false);
  });
  view_page(service, 1);
  view_page(service, 2);
  view_page(service, 3);
  await_views(service, {2, 2, 1});

  service.click("/heal/frontend-3");
  await_views(service, {3, 3, 3});
}

TEST(Crdts, AddingWhileMergingInflatesTheViews) {
  RunningService service(with_mistake(&Pieces::audience, PLANTED_AUDIENCE, 740));
  await_views(service, {0, 0, 0});

  view_page(service, 1);
  service.wait_until("one view counts many times", [&] { return views_at(service, 2) > 10; });
}

}  // namespace
}  // namespace octet::service::app
