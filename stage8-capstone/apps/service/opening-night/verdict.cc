#include "stage8-capstone/apps/service/opening-night/verdict.h"

#include <fmt/format.h>

#include <cctype>

#include "runtime/text/count_of.h"

namespace octet::service::app::night {
namespace {

/// A crowd that falls further behind than this isn't the crowd that we have promised.
constexpr std::size_t max_missed_percent = 10;

/// Unless this many orders are answered while faults occur, the faults have tested very little.
/// On an idle machine, our solution answers more than nine in ten.
constexpr std::size_t min_answered_percent = 25;

std::size_t total_of(const Record& record, const std::string& name) {
  if (!record.report || !record.report->totals.contains(name)) return 0;
  return record.report->totals.at(name);
}

std::string as_sentence(std::string text) {
  text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text + ".";
}

std::vector<std::string> evidence_of_bugs(const Record& record) {
  std::vector<std::string> evidence;
  for (const Discrepancy& discrepancy : discrepancies()) {
    const std::size_t seats = total_of(record, discrepancy.name);
    if (seats == 0) continue;
    evidence.push_back(fmt::format("{} {} ({}).", count_of(seats, "seat was", "seats were"),
                                   discrepancy.predicate, discrepancy.rule));
  }

  for (const std::string& mistake : record.mistakes) evidence.push_back(as_sentence(mistake));
  return evidence;
}

std::vector<std::string> reasons_for_doubt(const Record& record) {
  std::vector<std::string> doubts;
  for (const std::string& obstacle : record.obstacles) doubts.push_back(as_sentence(obstacle));

  if (100 * record.visitors_missed > max_missed_percent * record.visitors_due) {
    doubts.emplace_back("The crowd was smaller than it should have been.");
  }
  if (record.unanswered > 0) {
    doubts.push_back(fmt::format("{} of {} orders got no answer, even after all faults had healed.",
                                 record.unanswered, record.orders));
  }
  if (100 * record.answered_during_faults < min_answered_percent * record.orders) {
    doubts.push_back(fmt::format("Only {} of {} orders got an answer while the faults lasted.",
                                 record.answered_during_faults, record.orders));
  }

  if (doubts.empty() && total_of(record, "sales") == 0) {
    doubts.emplace_back("The books show no sale.");
  }
  return doubts;
}

std::vector<std::string> checks_passed(const Record& record) {
  return {
      fmt::format("All {} orders got an answer, {} of them while the faults lasted.", record.orders,
                  record.answered_during_faults),
      "Every customer who got a seat was charged exactly once, and no one else was charged.",
      "No seat went to two customers, and no one was turned away from a free seat.",
      "After the store and the box office had crashed together, every buyer still held her seat.",
      "The MapReduce job that checked all this agreed with a sequential run."};
}

Verdict weigh_evidence(const Record& record) {
  const std::string summary = count_of(total_of(record, "sales"), "seat") + ", " +
                              count_of(record.incidents.size(), "fault");

  if (std::vector<std::string> evidence = evidence_of_bugs(record); !evidence.empty()) {
    const std::size_t wrong_seats = record.report ? record.report->wrong_seats.size() : 0;
    const std::string headline =
        wrong_seats > 0 ? count_of(wrong_seats, "seat") + " went wrong" : "A part has failed";
    return {Outcome::wrong, headline, std::move(evidence)};
  }

  if (std::vector<std::string> doubts = reasons_for_doubt(record); !doubts.empty()) {
    doubts.emplace_back(
        "We can't tell a busy machine from a service that is stuck, so this says nothing about "
        "your code. Close other programs and try again. If it keeps happening, ./lab grade can "
        "tell the difference.");
    return {Outcome::no_result, "No result", std::move(doubts)};
  }

  return {Outcome::clean, summary + ", none lost or sold twice", checks_passed(record)};
}

}  // namespace

Verdict judge(const Record& record) {
  Verdict verdict = weigh_evidence(record);
  if (record.visitors_missed > 0) {
    verdict.reasons.push_back(
        fmt::format("This machine was too busy to send {} of the {} requests for seat maps.",
                    record.visitors_missed, record.visitors_due));
  }
  return verdict;
}

std::string_view name_of(Outcome outcome) {
  if (outcome == Outcome::no_result) return "no-result";
  return outcome == Outcome::clean ? "clean" : "wrong";
}

const std::vector<Discrepancy>& discrepancies() {
  static const std::vector<Discrepancy> all = {
      {"soldTwice", "sold twice", "8k.1"},
      {"chargedTwice", "charged twice to the same order", "8k.2"},
      {"paidForNothing", "refused to a customer who had paid", "8k.2"},
      {"uncharged", "confirmed without a charge", "8k.2"},
      {"notInStore", "sold, but not held for the buyer after a restart", "8k.3"},
      {"falselySoldOut", "called sold out, but not held for another order", "8k.4"}};
  return all;
}

}  // namespace octet::service::app::night
