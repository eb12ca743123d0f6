#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/service/fleet/helper_process.h"
#include "stage8-capstone/apps/service/stages/6-mapreduce/report.h"
#include "stage8-capstone/apps/service/stages/8-box-office/audit.h"
#include "stage8-capstone/apps/service/stages/8-box-office/payment_provider.h"

namespace octet::service::app {
namespace {

using Names = std::set<std::string>;

// Orders 517 and 1029 are those of customers 1 and 2 for seat 5.

Names discrepancies_in(const std::string& input) {
  const books::Report report = books::summarize(books::run_sequentially(input));
  return report.wrong_seats.empty() ? Names() : report.wrong_seats.front().discrepancies;
}

books::Counts totals_of(const std::string& input) {
  return books::summarize(books::run_sequentially(input)).totals;
}

std::string logged_sale(std::uint64_t sequence, std::uint64_t order) {
  const LogRecord record{
      .server = "gateway-1", .sequence = sequence, .event = OrderEvent::confirmed, .order = order};
  return to_line(record) + "\n";
}

const std::string one_sale = "told 517 confirmed\nledger 517 1 settled\nstore 517 this-order\n";

TEST(Books, ASaleAndARivalWhoWasTurnedAwayBalance) {
  EXPECT_EQ(discrepancies_in(one_sale + "told 1029 sold-out\nstore 1029 another-order\n"), Names());
}

TEST(Books, ASaleThatIsTooRecentForTheStoreBalances) {
  EXPECT_EQ(discrepancies_in(logged_sale(1, 517) + "ledger 517 1 recent\n"), Names());
}

TEST(Books, LeaveARecentChargeForTheNextReport) {
  EXPECT_TRUE(totals_of("ledger 517 1 recent\n").empty());
}

TEST(Books, CountADuplicateOnceAndAGapAsLost) {
  books::Counts totals = totals_of(logged_sale(1, 600) + logged_sale(1, 600) + logged_sale(4, 601));

  EXPECT_EQ(totals["sales"], 2);
  EXPECT_EQ(totals["records"], 2);
  EXPECT_EQ(totals["lost"], 2);
}

TEST(Books, NoticeAChargeWithoutALoggedSale) {
  EXPECT_EQ(totals_of("ledger 517 1 settled\n")["unlogged"], 1);
}

TEST(Books, TellALateChargeFromALostRecord) {
  const LogRecord request{
      .server = "server-1", .sequence = 1, .event = OrderEvent::charging, .order = 517};
  const std::string late_charge = to_line(request) + "\nledger 517 1 settled\n";

  books::Counts totals = totals_of(late_charge + "store 517 this-order\n");
  EXPECT_EQ(totals["unanswered"], 1);
  EXPECT_EQ(totals["unlogged"], 0);

  EXPECT_EQ(totals_of(late_charge + logged_sale(1, 517))["unanswered"], 0);
  EXPECT_EQ(totals_of(to_line(request))["unanswered"], 0);
  EXPECT_EQ(discrepancies_in(late_charge + "store 517 no-one\n"), Names{"notInStore"});
}

TEST(Books, NoticeASeatWithTwoBuyers) {
  EXPECT_EQ(discrepancies_in(one_sale + "ledger 1029 1 settled\n"), Names{"soldTwice"});
}

TEST(Books, NoticeASecondCharge) {
  EXPECT_EQ(discrepancies_in("ledger 517 2 settled\n"), Names{"chargedTwice"});
}

TEST(Books, NoticeAConfirmationWithoutACharge) {
  EXPECT_EQ(discrepancies_in("told 517 confirmed\nstore 517 this-order\n"), Names{"uncharged"});
}

TEST(Books, CountATakenSeatAsUnpaidUntilSomeoneHasPaid) {
  EXPECT_EQ(totals_of("taken 5\ntaken 70\n" + one_sale)["unpaid"], 1);
  EXPECT_EQ(totals_of("taken 5\nledger 517 1 recent\n")["unpaid"], 0);
  EXPECT_EQ(discrepancies_in("taken 70\n"), Names());
}

TEST(Books, NoticeACustomerWhoPaysAndIsTurnedAway) {
  EXPECT_EQ(discrepancies_in("told 517 sold-out\nledger 517 1 settled\n"), Names{"paidForNothing"});
}

TEST(Books, NoticeAPaidSeatThatTheStoreHasLost) {
  EXPECT_EQ(discrepancies_in("ledger 517 1 settled\nstore 517 no-one\n"), Names{"notInStore"});
}

TEST(Books, NoticeAFreeSeatThatWasCalledSoldOut) {
  EXPECT_EQ(discrepancies_in("told 517 sold-out\nstore 517 no-one\n"), Names{"falselySoldOut"});
}

TEST(Books, RejectAJobThatDropsEvenARedundantLine) {
  const books::Output output = books::run_sequentially(one_sale);
  books::check_output(output, one_sale);
  EXPECT_THROW(books::check_output(output, one_sale + "told 517 confirmed\n"), SolutionError);
}

TEST(Books, RejectAJobWithoutOutput) {
  EXPECT_THROW(books::check_output({}, one_sale), SolutionError);
}

TEST(Audit, FindsTheHolderOfEachSeat) {
  const auto store = [](const std::string& key) { return key == "section/0" ? "5 517 " : ""; };
  const std::uint64_t for_a_free_seat = order_of(/*customer=*/1, /*hall_seat=*/70);

  const StoreContents contents = audit_store(store, {517, 1029, for_a_free_seat});

  EXPECT_EQ(contents.taken, std::set<std::uint32_t>{5});
  EXPECT_EQ(contents.holders.at(517), Holder::this_order);
  EXPECT_EQ(contents.holders.at(1029), Holder::another_order);
  EXPECT_EQ(contents.holders.at(for_a_free_seat), Holder::no_one);
}

TEST(Audit, DoesNotMistakeAFailedReadForAnEmptyStore) {
  const auto store = [](const std::string&) -> std::string { throw std::range_error("down"); };
  EXPECT_THROW(audit_store(store, {517}), std::range_error);
}

TEST(PaymentProvider, RemembersChargesAndKeysAcrossARestart) {
  const TemporaryFolder folder;
  const http::Request charge{
      .method = "POST", .target = "/charges?order=517", .body = "a \"key\"\n"};
  PaymentProvider(folder.path() / "ledger").answer(charge);

  PaymentProvider restarted(folder.path() / "ledger");
  const http::Request list{.target = "/charges"};
  EXPECT_EQ(restarted.answer(list).body, R"({"517":1})");
  restarted.answer(charge);
  EXPECT_EQ(restarted.answer(list).body, R"({"517":1})");
}

}  // namespace
}  // namespace octet::service::app
