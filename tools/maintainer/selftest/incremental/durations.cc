#include "tools/maintainer/selftest/incremental/durations.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <sstream>

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"

namespace octet::selftest {
namespace {

constexpr double seconds_per_minute = 60;
constexpr std::size_t slowest_count = 15;

struct Table {
  std::string text;
  double minutes = 0;  // of CPU time
};

/// Tasks without a record count as their suite's average.
Table table_of_suites(const std::vector<Task>& tasks, const PassCache& cache) {
  struct Sum : Timing {
    int tasks = 0;
    int timed = 0;
  };

  std::map<std::string, Sum> suites;
  for (const Task& task : tasks) {
    Sum& sum = suites[task.name.substr(0, task.name.find('.'))];
    ++sum.tasks;
    if (const auto timing = cache.timing(task.name)) {
      ++sum.timed;
      sum.elapsed += timing->elapsed;
      sum.cpu += timing->cpu;
    }
  }

  Table table{fmt::format("{:<20}{:>6}{:>7}{:>13}{:>9}\n", "suite", "tasks", "timed", "elapsed min",
                          "CPU min")};
  for (const auto& [suite, sum] : suites) {
    table.text += fmt::format("{:<20}{:>6}{:>7}", suite, sum.tasks, sum.timed);
    if (sum.timed > 0) {
      const double scale = sum.tasks / seconds_per_minute / sum.timed;
      table.text += fmt::format("{:>13.1f}{:>9.1f}", sum.elapsed * scale, sum.cpu * scale);
      table.minutes += sum.cpu * scale;
    }
    table.text += '\n';
  }
  return table;
}

std::string list_of_slowest(const std::vector<Task>& tasks, const PassCache& cache) {
  std::multimap<double, std::string, std::greater<>> names;
  for (const Task& task : tasks) {
    if (const auto timing = cache.timing(task.name)) names.emplace(timing->cpu, task.name);
  }
  while (names.size() > slowest_count) names.erase(std::prev(names.end()));

  std::string text = "CPU min  slowest tasks\n";
  for (const auto& [seconds, name] : names) {
    text += fmt::format("{:>7.1f}  {}\n", seconds / seconds_per_minute, name);
  }
  return text;
}

/// Sums up the latest time of each step by top-level folder. Ninja logs elapsed time, which is
/// close to CPU time unless the machine is busy, because each step uses one core.
Table table_of_builds(const std::filesystem::path& log) {
  struct Step {
    std::string command;  // a hash
    double seconds = 0;
  };

  std::map<std::string, Step> outputs;
  for (const std::string& line : lab::lines_of(try_read_file(log).value_or(""))) {
    std::istringstream fields(line);
    double start_ms = 0;
    double end_ms = 0;
    std::string modified;
    std::string output;
    std::string command;
    fields >> start_ms >> end_ms >> modified >> output >> command;

    // CMake declares some outputs a second time, with an absolute path.
    if (fields && !output.starts_with('/')) outputs[output] = {command, (end_ms - start_ms) / 1000};
  }

  std::map<std::string, double> folders;
  std::set<std::string> commands;  // a step can have several outputs
  for (const auto& [output, step] : outputs) {
    if (!commands.insert(step.command).second) continue;
    const std::size_t slash = output.find('/');
    const bool is_top = slash == output.npos || output.starts_with("CMakeFiles/");
    folders[is_top ? "." : output.substr(0, slash)] += step.seconds / seconds_per_minute;
  }

  Table table{"    min  builds, by folder\n"};
  for (const auto& [folder, minutes] : folders) {
    table.text += fmt::format("{:>7.1f}  {}\n", minutes, folder);
    table.minutes += minutes;
  }
  return table;
}

}  // namespace

std::string durations_of(const std::vector<Task>& tasks, const PassCache& cache,
                         const std::filesystem::path& build) {
  const Table suites = table_of_suites(tasks, cache);
  const Table builds = table_of_builds(build / "dev/.ninja_log");
  return fmt::format(
      "{}\n{}\n{}\n"
      "Tasks take {:.0f} CPU minutes, excluding suites that have never been timed.\n"
      "Builds take {:.0f} minutes. What a task builds by itself counts in both figures.\n",
      suites.text, list_of_slowest(tasks, cache), builds.text, suites.minutes, builds.minutes);
}

}  // namespace octet::selftest
