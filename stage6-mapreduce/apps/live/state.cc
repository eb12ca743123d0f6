#include "stage6-mapreduce/apps/live/state.h"
#include "stage6-mapreduce/apps/live/live.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace octet::live {
namespace {

using nlohmann::json;

constexpr std::size_t max_minutes = 30;

/// Returns as much of the time of day as `format` shows, which is "HH:MM" or "HH:MM:SS".
std::string time_of_day(Instant time, std::string_view format) {
  constexpr std::string_view date = "YYYY-MM-DD ";
  return to_string(time).substr(date.size(), format.size());
}

json counts_json(std::uint64_t sent, std::uint64_t seen, const Counts::Minute& counts) {
  return {{"sent", sent},
          {"seen", seen},
          {"onTime", counts.on_time},
          {"late", counts.late},
          {"tooLate", counts.too_late}};
}

/// Adds the counts for the most recent minutes, along with the overall totals.
void add_counts(json& all, const State& state) {
  Instant watermark = Instant::max();     // 1970 until every partition has a watermark
  std::map<Instant, std::uint64_t> seen;  // lines read by the workers, by minute
  for (std::uint32_t partition = 0; partition < partition_count; ++partition) {
    const Progress& progress = state.job.progress(partition);
    watermark = std::min(watermark, progress.watermark);
    for (const auto& [minute, lines] : progress.minutes) seen[minute] += lines;
  }

  auto results = state.job.counts().minutes();
  std::uint64_t all_sent = 0;
  std::uint64_t all_seen = 0;
  std::vector<json> minutes;
  for (const auto& [minute, sent] : state.source.minutes()) {
    const std::chrono::duration<double, std::ratio<60>> passed = watermark - minute;
    all_sent += sent;
    all_seen += seen[minute];
    json counts = counts_json(sent, seen[minute], results[minute]);
    counts["name"] = time_of_day(minute, "HH:MM");
    counts["passed"] = std::clamp(passed.count(), 0.0, 1.0);
    minutes.push_back(std::move(counts));
  }

  if (minutes.size() > max_minutes) minutes.erase(minutes.begin(), minutes.end() - max_minutes);
  all["minutes"] = std::move(minutes);
  all["totals"] = counts_json(all_sent, all_seen, state.job.counts().sum());
  all["watermark"] = time_of_day(watermark, "HH:MM:SS");
}

json partition_json(const State& state, std::uint32_t number) {
  const Source::Partition& partition = state.source.partition(number);
  const TopicWriter& topic = state.source.topic();
  json all = {{"lines", partition.lines},
              {"last", partition.last},
              {"waiting", topic.sent(number) - topic.acknowledged(number)},
              {"behind", lag_of(state.source, state.job, number)},
              {"leader", 0},
              {"inSync", json::array()},
              {"worker", worker_of(number, state.job.workers())}};

  const auto known = state.brokers.topics.find(topic_name);
  if (known == state.brokers.topics.end()) return all;

  const topics::LeaderAndIsr& decision = state.brokers.partitions.at(known->second.at(number));
  // We also check the process, because the controller takes a while to detect a crash.
  const auto is_up = [&](NodeId broker) {
    return state.brokers.brokers.contains(broker) &&
           state.processes.is_up(fmt::format("broker-{}", broker.value));
  };

  if (is_up(decision.leader)) all["leader"] = decision.leader.value;
  for (const NodeId broker : decision.in_sync) {
    if (is_up(broker)) all["inSync"].push_back(broker.value);
  }
  return all;
}

json processes_json(const State& state, const std::string& kind, std::uint32_t count) {
  json all = json::array();
  for (std::uint32_t number = 1; number <= count; ++number) {
    all.push_back({{"isUp", state.processes.is_up(fmt::format("{}-{}", kind, number))}});
  }
  return all;
}

}  // namespace

std::string json_of(const State& state) {
  json partitions = json::array();
  for (std::uint32_t partition = 0; partition < partition_count; ++partition) {
    partitions.push_back(partition_json(state, partition));
  }

  json events = json::array();
  for (const LogEntry& each : state.events) {
    events.push_back({{"at", each.at}, {"text", each.text}});
  }

  json samples = json::array();
  for (const auto& [load, workers] : state.meter.samples()) {
    samples.push_back({{"load", load.rate}, {"lag", load.lag}, {"workers", workers}});
  }

  json all = {{"partitions", partitions},
              {"brokers", processes_json(state, "broker", broker_count)},
              {"workers", processes_json(state, "worker", state.job.workers())},
              {"rate", state.source.rate()},
              {"capacity", worker_capacity},
              {"samples", samples},
              {"checkpoint", state.job.latest()},
              {"events", events}};

  if (state.verdict) {
    all["verdict"] = {{"isRight", state.verdict->is_correct}, {"text", state.verdict->text}};
  }
  add_counts(all, state);
  return all.dump(/*indent=*/-1, ' ', /*ensure_ascii=*/false, json::error_handler_t::replace);
}

}  // namespace octet::live
