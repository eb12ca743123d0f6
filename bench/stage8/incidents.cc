#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <stdexcept>

#include "bench/background_load.h"
#include "bench/page.h"
#include "bench/samples.h"
#include "bench/stage8/load.h"
#include "bench/stage8/running_service.h"
#include "runtime/plot/timeline.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

constexpr double capacity = 160;  // requests per second that ./lab up 8 can serve
constexpr double calm_load = 0.55 * capacity;
constexpr int calm_seconds = 7;  // before and after the incident

struct Incident {
  std::string name;
  std::string story;
  int seconds = 3;
  double extra_users = 0;            // per second
  std::size_t killed_databases = 0;  // number of store servers to kill, starting with the leader
};

/// Returns the number of jobs waiting for a core and of calls waiting for the store, each summed
/// over all application servers.
std::vector<double> queue_lengths(const nlohmann::json& servers) {
  std::vector<double> lengths(2);
  for (const nlohmann::json& server : servers) {
    lengths[0] += server.at("gauges").value("octet_queued_work", 0.0);
    lengths[1] += server.at("gauges").value("octet_store_calls", 0.0);
  }
  return lengths;
}

void add_requests(plot::Timeline& timeline, const Load& load, Clock::time_point begin) {
  std::map<std::size_t, std::vector<double>> latencies_ms;  // by second
  for (const RequestRecord& request : load.sent()) {
    const auto second = static_cast<std::size_t>(in_seconds(request.due - begin));
    if (second >= timeline.seconds.size()) continue;
    ++timeline.seconds[second].offered;
    if (request.is_served()) ++timeline.seconds[second].goodput;
    if (request.has_failed()) continue;
    latencies_ms[second].push_back(in_ms(request.end - request.due));
  }

  for (auto& [second, latencies] : latencies_ms) {
    std::ranges::sort(latencies);
    timeline.seconds[second].p99_ms = percentile(latencies, 0.99);
  }
}

plot::Timeline play(const Incident& incident, asio::io_context& io, RunningService& service,
                    Load& load) {
  using std::chrono::seconds;
  const int end = calm_seconds + incident.seconds;
  plot::Timeline timeline{.title = "On real processes",
                          .queue_names = {"for a core", "at the store"},
                          .incidents = {{incident.story, calm_seconds, static_cast<double>(end)}}};

  std::vector<std::string> victims;
  const Clock::time_point begin = Clock::now();
  load.send_users(calm_load, seconds(end + calm_seconds));
  for (int second = 0; second < end + calm_seconds; ++second) {
    if (second == calm_seconds) {
      if (incident.extra_users > 0) {
        load.send_users(incident.extra_users, seconds(incident.seconds));
      }
      victims = service.databases();
      victims.resize(incident.killed_databases);
      service.press("kill", victims);
    }

    if (second == end) service.press("start", victims);
    io.run_for(begin + seconds(second + 1) - Clock::now());
    timeline.seconds.push_back({.queues = queue_lengths(service.servers()), .capacity = capacity});
  }

  while (load.has_users()) io.run_one();
  add_requests(timeline, load, begin);
  return timeline;
}

/// Crashes every machine that knows of a purchase, and then checks rules 8k.1 to 8k.3 against the
/// provider's ledger. Returns the number of seats sold, or throws std::runtime_error.
std::size_t check_purchases(RunningService& service, const Load& load) {
  const nlohmann::json charges = service.charges();
  std::vector<std::string> machines;
  for (const nlohmann::json& server : service.servers()) {
    const std::string tier = server.at("tier");
    if (tier == "gateways" || tier == "servers" || tier == "database") {
      machines.push_back(server.at("name"));
    }
  }
  service.press("kill", machines);
  service.press("start", machines);

  const auto require = [](bool holds, std::uint64_t order, const char* problem) {
    if (!holds) throw std::runtime_error(fmt::format("order {} {}", order, problem));
  };
  for (const std::uint64_t order : load.confirmed()) {
    require(charges.contains(std::to_string(order)), order, "is confirmed but unpaid (8k.2)");
  }

  std::set<std::uint64_t> sold;
  for (const auto& charge : charges.items()) {
    const std::uint64_t order = std::stoull(charge.key());
    const std::uint64_t seat =
        order % (std::uint64_t{box_office::sections} * box_office::seats_per_section);
    require(charge.value() == 1, order, "was charged more than once (8k.2)");
    require(sold.insert(seat).second, order, "paid for the same seat as another order (8k.1)");

    const http::Request rival = {
        .method = "PUT",
        .target = fmt::format("/seats?section={}&seat={}&customer={}",
                              seat / box_office::seats_per_section,
                              seat % box_office::seats_per_section, UINT32_MAX)};
    require(service.send_with_retries(rival).status == 409, order,
            "loses its seat after a crash (8k.3)");
  }
  return sold.size();
}

/// Formats the mean goodput and offered load per second, such as "158 of 1020".
std::string mean_goodput(const plot::Timeline& timeline, int first, int count) {
  double goodput = 0;
  double offered = 0;
  for (int i = first; i < first + count; ++i) {
    goodput += timeline.seconds.at(static_cast<std::size_t>(i)).goodput;
    offered += timeline.seconds.at(static_cast<std::size_t>(i)).offered;
  }
  return fmt::format("{:.0f} of {:.0f}", goodput / count, offered / count);
}

/// Warns about background load, because the nominal capacity assumes that the service and the users
/// have about one CPU to themselves.
std::string busy_warning(const BackgroundLoad& background) {
  const double cpus = background.cpus();
  // We want one and a half idle CPUs, but ignore a load that is small on any machine.
  if (cpus < std::max(BackgroundLoad::cpu_count() - 1.5, 0.25)) return "";
  return fmt::format(
      "Warning: other programs kept {:.1f} of {:.0f} CPUs busy, so these numbers may show a\n"
      "collapse that isn't the service's fault. Measure again on an idle machine.\n",
      cpus, BackgroundLoad::cpu_count());
}

}  // namespace

std::string play_incidents(const Stage8& options) {
  const std::vector<Incident> incidents = {
      {.name = "spike", .story = "spike", .seconds = 7, .extra_users = 3 * capacity - calm_load},
      {.name = "killed-leader", .story = "leader killed", .killed_databases = 1},
      {.name = "store-outage", .story = "store outage", .killed_databases = 2}};

  TextTable table;
  table.add(
      "\nRequests per second that are served in time, with a capacity of {}\n\n"
      "\tincident\tbefore\tduring\t5 s after\tseats sold\n",
      capacity);

  std::string plots;
  const BackgroundLoad background;
  for (const Incident& incident : incidents) {
    fmt::print(stderr, "{}\n", incident.story);
    asio::io_context io(1);
    RunningService service(io, options);
    Load load(io, service.port());
    const plot::Timeline timeline = play(incident, io, service, load);

    write_picture(options.folder / ("real-" + incident.name + ".svg"), to_svg(timeline));
    constexpr int recovery_seconds = 5;  // 8k.8
    const int recovered_at = calm_seconds + incident.seconds + recovery_seconds;
    table.add("\t{}", incident.story);
    table.add("\t{}", mean_goodput(timeline, /*first=*/0, calm_seconds));
    table.add("\t{}", mean_goodput(timeline, calm_seconds, incident.seconds));
    table.add("\t{}", mean_goodput(timeline, recovered_at, calm_seconds - recovery_seconds));
    table.add("\t{}\n", check_purchases(service, load));

    plots += figure(incident.story, "Each user makes up to three attempts.", to_svg(timeline));
  }

  table.add(
      "\nEvery sold seat was paid for once, and stayed sold after all servers had crashed.\n");
  table.print();

  const std::string warning = busy_warning(background);
  fmt::print("{}", warning);
  return to_html({.title = "The box office during incidents", .text = warning, .figures = plots});
}

}  // namespace octet::bench
