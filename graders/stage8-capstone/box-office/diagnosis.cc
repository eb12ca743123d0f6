#include "graders/stage8-capstone/box-office/diagnosis.h"

#include <algorithm>
#include <map>

namespace octet::box_office::grader {
namespace {

using namespace std::chrono_literals;
using service::grader::in_ms;
using service::grader::in_seconds;

// Each of the functions below returns a few lines of the diagnosis.

std::string kinds_of_failure(const std::vector<const RequestRecord*>& failed) {
  if (failed.empty()) return "";
  const auto rejected = std::ranges::count_if(failed, [](const RequestRecord* record) {
    return record->result && record->responded - record->sent < user_timeout;
  });
  const auto without_work = std::ranges::count_if(
      failed, [](const RequestRecord* record) { return record->work.empty(); });
  return fmt::format("failures: {} got Unavailable and {} timed out; {} never got to Work\n",
                     rejected, std::ssize(failed) - rejected, without_work);
}

std::string use_of_store(const Day& day, Window window) {
  std::int64_t calls = 0;
  Duration longest = {};
  for (const Window call : day.history.store_calls) {
    if (!window.contains(call.begin)) continue;
    ++calls;
    longest = std::max(longest, call.end - call.begin);
  }
  return fmt::format("the store got {} calls/s and can take {}/s; the slowest took {} ms\n",
                     calls * 1s / (window.end - window.begin),
                     day.scenario.hardware.store_capacity(), in_ms(longest));
}

std::string use_of_processors(const Day& day, Window window) {
  Duration useful = {};
  Duration abandoned = {};
  Duration abusive = {};
  Duration repeated = {};
  Duration stranded = {};
  std::map<NodeId, Duration> busy;

  for (const RequestRecord& record : day.history.requests) {
    bool is_first = true;
    for (const WorkRecord& work : record.work) {
      const Duration time = window.overlap({work.started, work.finished});
      busy[work.server] += time;
      if (record.is_abusive) {
        abusive += time;
      } else if (work.finished - record.sent >= user_timeout) {
        abandoned += time;
      } else if (!is_first) {
        repeated += time;
      } else {
        is_first = false;
        (record.is_served() ? useful : stranded) += time;
      }
    }
  }

  const Duration total = useful + abandoned + abusive + repeated + stranded;
  if (total == 0s) return "no server did any work in that window\n";

  const auto cores = static_cast<std::int64_t>(day.scenario.hardware.cores);
  std::string text = "utilization of servers 11 to 14:";
  for (const NodeId id : Site::servers) {
    text += fmt::format(" {}%", 100 * busy[id] / (cores * (window.end - window.begin)));
  }

  text += fmt::format("\nwork: {}% useful", 100 * useful / total);
  const auto add = [&](Duration time, std::string_view cause) {
    if (100 * time >= total) text += fmt::format(", {}% {}", 100 * time / total, cause);
  };
  add(abandoned, "after the user had left");
  add(abusive, "for abusers");
  add(repeated, "done twice");
  add(stranded, "for requests that then failed");
  return text + '\n';
}

std::string journey_of(const History& history, const RequestRecord& record) {
  constexpr std::size_t max_steps = 8;
  std::multimap<Duration, std::string> steps;
  for (const WorkRecord& work : record.work) {
    if (steps.size() == max_steps) break;
    steps.emplace(
        work.queued,
        fmt::format("server {} emits Work, which waits {} ms and takes {} ms", work.server.value,
                    in_ms(work.started - work.queued), in_ms(work.finished - work.started)));
  }

  const auto* const buy = std::get_if<Buy>(&record.request.operation);
  if (buy != nullptr && history.charges.contains(buy->order)) {
    for (const ChargeRecord& charge : history.charges.at(buy->order)) {
      const Window until_timeout = {record.sent, record.sent + user_timeout};
      if (steps.size() == max_steps || !until_timeout.contains(charge.sent)) continue;
      steps.emplace(charge.sent, fmt::format("server {} emits Charge{}", charge.server.value,
                                             charge.is_lost ? ", which gets no response" : ""));
    }
  }

  if (record.result) {
    steps.emplace(record.responded, record.is_useful() ? "the gateway responds"
                                                       : "the gateway responds with Unavailable");
  }

  std::string text =
      fmt::format("request {}, for a {}, reached gateway {} at {:.3f} s:", record.request.id,
                  record.is_purchase() ? "purchase" : "seat map", record.gateway.value,
                  in_seconds(record.sent));
  for (const auto& [time, step] : steps) {
    text += fmt::format("\n{:+7} ms  {}", in_ms(time - record.sent), step);
  }
  if (record.work.empty()) text += "\n            no server ever emits Work for it";
  return record.result ? text : text + "\n            the gateway never responds";
}

std::vector<const RequestRecord*> requests_in(const Day& day, Window window, Kind kind) {
  std::vector<const RequestRecord*> requests;
  for (const RequestRecord& record : day.history.requests) {
    if (window.covers(record) && record.is_of(kind)) requests.push_back(&record);
  }
  return requests;
}

std::vector<const RequestRecord*> failures_among(std::vector<const RequestRecord*> requests) {
  std::erase_if(requests, [](const RequestRecord* record) { return record->is_served(); });
  return requests;
}

}  // namespace

std::string diagnosis(const Day& day, Window window, Kind kind) {
  return use_of_store(day, window) + use_of_processors(day, window) +
         kinds_of_failure(failures_among(requests_in(day, window, kind)));
}

std::string typical_request(const Day& day, Window window, Kind kind) {
  const std::vector<const RequestRecord*> requests = requests_in(day, window, kind);
  if (requests.empty()) return "";

  // A failure from the middle of the window is more typical than the first or the last.
  const std::vector<const RequestRecord*> failed = failures_among(requests);
  if (!failed.empty()) return journey_of(day.history, *failed[failed.size() / 2]);

  const auto latency = [](const RequestRecord* record) { return record->responded - record->sent; };
  return journey_of(day.history, *std::ranges::max(requests, {}, latency));
}

}  // namespace octet::box_office::grader
