#include <fmt/format.h>

#include <array>
#include <fstream>
#include <functional>
#include <map>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/plot.h"
#include "bench/process.h"
#include "bench/samples.h"
#include "bench/stage6/table.h"
#include "bench/stage6/text.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

/// Throws std::runtime_error unless `bytes` are available on this folder's disk.
void require_disk_space(const std::filesystem::path& folder, std::uint64_t bytes) {
  const std::uint64_t free = std::filesystem::space(folder).available;
  if (free >= bytes) return;
  throw std::runtime_error(
      fmt::format("this needs {} MB of disk in {}, which has {} MB; choose a smaller --size",
                  bytes >> 20, folder.string(), free >> 20));
}

/// Runs the word count with its tuned map function. The folder `results` must not exist yet.
void run_job(const Stage6& options, const std::filesystem::path& text,
             const std::filesystem::path& results, unsigned workers) {
  output_of({options.wordcount, "--tuned", "--input", text, "--output", results, "--workers",
             std::to_string(workers)});
}

struct Candidate {
  std::string name;
  std::function<void()> count;
  int rounds;
  std::vector<double> seconds = {};
};

/// Adds up the counts of all words.
WordTotals totals_in(const std::filesystem::path& results) {
  WordTotals totals;
  for (const auto& entry : std::filesystem::directory_iterator(results)) {
    if (!entry.path().filename().string().starts_with("out-")) continue;
    std::ifstream file(entry.path());
    std::string word;
    for (std::uint64_t count = 0; file >> word >> count; ++totals.distinct) totals.words += count;
  }
  return totals;
}

/// Wraps a shell command that receives the input file as $1 and a temporary folder as $2.
std::function<void()> shell(const std::string& line, const std::filesystem::path& text) {
  return [=] {
    output_of({"bash", "-c", "set -e -o pipefail; export LC_ALL=C; " + line, "bash", text,
               text.parent_path()});
  };
}

void print(const std::vector<Candidate>& candidates, std::uint64_t bytes) {
  TextTable table;
  table.add("\n\t\tseconds\tMB/s\ttime / loop, median (min to max)\n");
  for (const Candidate& each : candidates) {
    const std::vector<double>& loop = candidates.front().seconds;
    const Summary relative = ratio(each.seconds, {loop.begin(), loop.begin() + each.rounds});
    const double seconds = summarize(each.seconds).median;
    table.add("\t{}\t{:.2f}\t{:.0f}\t{}\n", each.name, seconds,
              static_cast<double>(bytes) / 1e6 / seconds, as_text(relative));
  }
  table.print();
}

constexpr std::array<unsigned, 4> worker_counts = {1, 2, 4, 8};

/// Median running time in seconds, by number of workers.
using Row = std::map<unsigned, double>;

Row measure(const Stage6& options, std::uint64_t size) {
  const TemporaryFolder scratch(options.folder);
  const std::filesystem::path text = scratch.path() / "text";
  write_text(text, size);

  Row row;
  for (const unsigned workers : worker_counts) {
    std::vector<double> seconds;
    for (int round = 1; round <= options.rounds; ++round) {
      stop_if_interrupted();
      const std::filesystem::path results = scratch.path() / "counts";
      seconds.push_back(seconds_of([&] { run_job(options, text, results, workers); }));
      std::filesystem::remove_all(results);
    }
    row[workers] = summarize(seconds).median;
    fmt::print(stderr, "{} MB, {} workers: {:.2f} s\n", size >> 20, workers, row[workers]);
  }
  return row;
}

std::string section(const std::map<std::uint64_t, Row>& rows) {
  plot::Panel panel{.y = {.label = "seconds", .is_logarithmic = true}};
  for (const unsigned workers : worker_counts) {
    plot::Line line{.name = fmt::format("{} workers", workers)};
    for (const auto& [size, row] : rows) {
      line.points.push_back({static_cast<double>(size >> 20), row.at(workers)});
    }
    panel.lines.push_back(std::move(line));
  }
  return figure("Word count of longer and longer texts", "Medians, including process startup.",
                {.label = "MB of text", .is_logarithmic = true}, panel);
}

}  // namespace

std::string compare_word_counts(const Stage6& options) {
  const TemporaryFolder scratch(options.folder);
  require_disk_space(options.folder, options.size * 5 / 2);  // the text, and sort's temporary files
  const std::filesystem::path text = scratch.path() / "text";
  const std::filesystem::path results = scratch.path() / "counts";
  fmt::print(stderr, "writing {} MB of text\n", options.size >> 20);
  write_text(text, options.size);

  const unsigned cpus = std::max(1U, std::thread::hardware_concurrency());
  WordTotals expected;
  std::vector<Candidate> candidates = {
      {"a tuned loop", [&] { expected = count_words_baseline(text); }, options.rounds},
      {fmt::format("octet, {} workers", cpus), [&] { run_job(options, text, results, cpus); },
       options.rounds},
      {"mawk",
       shell("mawk '{for (i = 1; i <= NF; ++i) ++n[$i]} END {for (w in n) print n[w], w}' \"$1\" "
             "> \"$2/mawk\"",
             text),
       /*rounds=*/1},
      {"tr | sort | uniq -c",
       shell("tr -s ' ' '\\n' < \"$1\" | sort -T \"$2\" | uniq -c > \"$2/uniq\"", text),
       /*rounds=*/1}};

  for (int round = 1; round <= options.rounds; ++round) {
    for (Candidate& each : candidates) {
      if (round > each.rounds) continue;
      stop_if_interrupted();
      std::filesystem::remove_all(results);
      each.seconds.push_back(seconds_of(each.count));
      fmt::print(stderr, "round {}, {}: {:.2f} s\n", round, each.name, each.seconds.back());
      if (std::filesystem::exists(results) && totals_in(results) != expected) {
        throw std::runtime_error("the job's word counts differ from the baseline's");
      }
    }
  }

  fmt::print("\n{} million words, {} different ones, on {} CPUs\n", expected.words / 1'000'000,
             expected.distinct, cpus);
  print(candidates, options.size);
  return {};
}

std::string measure_scaling(const Stage6& options) {
  require_disk_space(options.folder, options.size * 3 / 2);  // the text, and the job's own files
  std::map<std::uint64_t, Row> rows;
  for (std::uint64_t size = 1 << 20; size <= options.size; size *= 8) {
    rows[size] = measure(options, size);
  }

  TextTable table;
  table.add("\nRunning time of word count in seconds, including process startup\n\n\tMB");
  for (const unsigned workers : worker_counts) table.add("\t{} workers", workers);
  for (const auto& [size, row] : rows) {
    table.add("\n\t{}", size >> 20);
    for (const auto& [workers, seconds] : row) table.add("\t{:.2f}", seconds);
  }
  table.add("\n");
  table.print();
  return section(rows);
}

}  // namespace octet::bench
