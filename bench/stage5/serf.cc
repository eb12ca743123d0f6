#include <fmt/format.h>

#include <functional>
#include <string>
#include <vector>

#include "bench/page.h"
#include "bench/plot.h"
#include "bench/samples.h"
#include "bench/stage5/agents.h"
#include "bench/stage5/table.h"
#include "runtime/cluster/setup.h"
#include "runtime/process/ports.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

/// Describes our own SWIM nodes, which report each status change on their control ports.
System octet_members(const Stage5& options, const TemporaryFolder& folder, int count) {
  cluster::Setup setup{
      .program = options.swim_node, .data = folder.path(), .nodes = count, .first_port = 20'000};
  while (cluster::taken_port(setup)) {
    setup.first_port = static_cast<std::uint16_t>(setup.first_port + 100);
  }

  const auto changed = [](const std::string& status) {
    return std::regex("^output Changed .\"node\":([0-9]+),\"status\":\"" + status + "\"");
  };
  return {.name = "octet",
          .command = [setup](int id) { return cluster::command_of(setup, id); },
          .control = [setup](int id) { return cluster::control_port_of(setup, id); },
          .alive = changed("alive"),
          .suspect = changed("suspect"),
          .failed = changed("failed")};
}

/// We parse serf's log, which mentions a suspicion only if it results from the member's own probe.
System serf_members(int count) {
  const std::vector<std::uint16_t> ports = free_ports(2 * static_cast<std::size_t>(count));
  const auto address = [ports](int port) {
    return fmt::format("127.0.0.1:{}", ports[static_cast<std::size_t>(port)]);
  };
  return {.name = "serf",
          .command =
              [address](int id) {
                std::vector<std::string> command = {"serf", "agent", fmt::format("-node=n{}", id),
                                                    "-bind=" + address(2 * id - 2),
                                                    "-rpc-addr=" + address(2 * id - 1)};
                if (id > 1) command.push_back("-join=" + address(0));
                return command;
              },
          .control = [](int) { return std::uint16_t{0}; },
          .alive = std::regex("EventMemberJoin: n([0-9]+) "),
          .suspect = std::regex("Suspect n([0-9]+) has failed"),
          .failed = std::regex("EventMemberFailed: n([0-9]+) ")};
}

struct Result {
  std::string system;
  int members = 0;
  double messages = 0;  // per member per second
  std::vector<Detection> detections;

  Summary of(double Detection::* time) const {
    std::vector<double> times;
    for (const Detection& each : detections) times.push_back(each.*time);
    return summarize(times);
  }
};

Result measure(const System& system, int count, const Stage5& options, bool counts_messages) {
  fmt::print(stderr, "{} members of {}\n", count, system.name);
  Agents agents(system, count);
  Result result{.system = system.name, .members = count, .messages = 0, .detections = {}};
  for (int round = 0; round < options.rounds; ++round) result.detections.push_back(agents.kill());
  if (counts_messages) result.messages = agents.messages(options.seconds);
  return result;
}

void print_table(const std::vector<Result>& results) {
  TextTable table;
  table.add(
      "\nMembers as processes. One is killed, and the others notice it: median (min to max).\n"
      "A message is a UDP datagram, or a TCP segment with data.\n\n"
      "\tmembers\t\tfirst suspicion\tfailed for one\tfailed for all\teach sends\n");
  for (const Result& result : results) {
    table.add("\t{}\t{}\t{}\t{}\t{}\t{:.1f}/s\n", result.members, result.system,
              as_text(result.of(&Detection::suspected), 1, " s"),
              as_text(result.of(&Detection::failed), 1, " s"),
              as_text(result.of(&Detection::disseminated), 1, " s"), result.messages);
  }
  table.print();
}

/// Returns a figure with one line per system.
std::string plot(const std::string& title, const std::string& unit, const std::string& about,
                 const std::vector<Result>& results,
                 const std::function<double(const Result&)>& value) {
  plot::Panel panel{{unit}};
  for (const char* const system : {"octet", "serf"}) {
    plot::Line line{.name = system};
    for (const Result& result : results) {
      if (result.system == system) {
        line.points.push_back({static_cast<double>(result.members), value(result)});
      }
    }
    panel.lines.push_back(line);
  }
  return figure(title, about, {"members"}, panel);
}

std::string section(const std::vector<Result>& results) {
  const std::string figures =
      plot("Time until all members know of a crash", "seconds",
           "Medians, with members as processes.", results,
           [](const Result& result) { return result.of(&Detection::disseminated).median; }) +
      plot("Messages", "per second", "What a member sends while nothing changes.", results,
           [](const Result& result) { return result.messages; });
  return to_html({.title = "SWIM beside serf", .figures = figures});
}

}  // namespace

std::string compare_serf(const Stage5& options) {
  const bool counts_messages = enter_network_namespace();
  if (!counts_messages) {
    fmt::print(stderr, "cannot create a network namespace, so messages will not be counted\n");
  }

  std::vector<Result> results;
  for (const int count : {5, 20, 40}) {
    const TemporaryFolder folder(options.folder);
    results.push_back(
        measure(octet_members(options, folder, count), count, options, counts_messages));
    results.push_back(measure(serf_members(count), count, options, counts_messages));
  }

  print_table(results);
  return section(results);
}

}  // namespace octet::bench
