#include "stage8-capstone/apps/service/opening-night/verdict.h"

#include <gtest/gtest.h>

#include "stage8-capstone/apps/service/opening-night/receipt.h"
#include "stage8-capstone/apps/service/opening-night/seat_history.h"

namespace octet::service::app::night {
namespace {

using namespace std::chrono_literals;

/// A night on which customer 1 has bought seat 5, and the books have `more` input besides.
Record night_with(const std::string& more = "") {
  const std::string sale = "told 517 confirmed\nledger 517 1 settled\nstore 517 this-order\n";

  Record record;
  record.visitors_due = 100;
  record.orders = 10;
  record.answered_during_faults = 9;
  record.incidents = {{.begin = 1s, .end = 2s, .description = "paused server-2"}};
  record.report = books::summarize(books::run_sequentially(sale + more));
  record.logs = more;
  return record;
}

TEST(Verdict, BalancedBooksAreClean) {
  const Verdict verdict = judge(night_with());
  EXPECT_EQ(verdict.outcome, Outcome::clean);
  EXPECT_EQ(verdict.headline, "1 seat, 1 fault, none lost or sold twice");
}

TEST(Verdict, TheReceiptRepeatsTheNightWithTheSameCode) {
  Record record = night_with();
  record.command = "./lab up 8 --reference";
  record.seed = 7;
  EXPECT_TRUE(receipt_page(record).contains("run ./lab up 8 --reference --night --seed 7 "));
}

TEST(Verdict, ANightWithoutSalesHasNoResult) {
  Record record = night_with();
  record.report = books::Report();
  EXPECT_EQ(judge(record).outcome, Outcome::no_result);
}

TEST(Verdict, ANightWithoutBooksHasNoResult) {
  Record record = night_with();
  record.report.reset();
  EXPECT_EQ(judge(record).outcome, Outcome::no_result);
}

TEST(Verdict, AStarvedCrowdHasNoResult) {
  Record record = night_with();
  record.visitors_missed = 20;
  EXPECT_EQ(judge(record).outcome, Outcome::no_result);
}

TEST(Verdict, AnUnansweredOrderHasNoResult) {
  Record record = night_with();
  record.unanswered = 1;
  EXPECT_EQ(judge(record).outcome, Outcome::no_result);
}

TEST(Verdict, SellingOnlyAfterTheFaultsHasNoResult) {
  Record record = night_with();
  record.answered_during_faults = 1;
  EXPECT_EQ(judge(record).outcome, Outcome::no_result);
}

TEST(Verdict, ASlowMachineDoesNotExcuseASeatThatWasSoldTwice) {
  Record record = night_with("ledger 1029 1 settled\n");
  record.visitors_missed = 90;
  EXPECT_EQ(judge(record).outcome, Outcome::wrong);
}

TEST(Receipt, EscapesWhatTheSolutionHasPrinted) {
  Record record = night_with();
  record.mistakes.insert("threw <script>");
  EXPECT_EQ(judge(record).outcome, Outcome::wrong);
  EXPECT_EQ(receipt_page(record).find("<script>"), std::string::npos);
}

TEST(SeatHistory, FollowsTheHybridClocksAndSkipsDuplicates) {
  const LogRecord cause{
      .server = "frontend-1", .sequence = 1, .wall_us = 900, .timestamp = {900, 0}, .order = 517};
  const LogRecord effect{
      .server = "a-server", .sequence = 1, .wall_us = 100, .timestamp = {900, 1}, .order = 517};
  const std::string logs = to_line(effect) + "\n" + to_line(cause) + "\n" + to_line(effect) + "\n";

  const SeatHistory history = seat_histories(night_with(logs + "ledger 1029 1 settled\n"), 1).at(0);

  EXPECT_EQ(history.title, "Seat 5 in section 0 was sold twice (8k.1)");
  ASSERT_EQ(history.events.size(), 2);
  EXPECT_EQ(history.events[0].server, "frontend-1");
}

TEST(Plan, DependsOnlyOnTheSeed) {
  EXPECT_EQ(plan_arrivals(1, 120s), plan_arrivals(1, 120s));
  EXPECT_NE(plan_arrivals(1, 120s), plan_arrivals(2, 120s));
  EXPECT_EQ(plan_store_faults(1, 120s), plan_store_faults(1, 120s));
  EXPECT_NE(plan_store_faults(1, 120s), plan_store_faults(2, 120s));
}

TEST(Plan, AFullNightDoesEveryKindOfHarmToTheStore) {
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    std::set<Harm> harms;
    for (const Fault& fault : plan_store_faults(seed, 120s)) harms.insert(fault.harm);
    EXPECT_EQ(harms, (std::set{Harm::kill, Harm::pause, Harm::partition, Harm::cut_link}));
  }
}

}  // namespace
}  // namespace octet::service::app::night
