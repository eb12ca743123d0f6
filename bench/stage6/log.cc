#include <fmt/format.h>

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "bench/flushes.h"
#include "bench/interrupt.h"
#include "bench/process.h"
#include "bench/samples.h"
#include "bench/stage6/table.h"
#include "runtime/cluster/setup.h"
#include "runtime/process/fleet.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

struct Case {
  std::string_view compression;
  int batch_records;  // maximum per batch
  int records;
};
constexpr std::array<Case, 4> cases = {
    {{.compression = "none", .batch_records = 10'000, .records = 500'000},
     {.compression = "lz4", .batch_records = 10'000, .records = 500'000},
     {.compression = "zstd", .batch_records = 10'000, .records = 500'000},
     {.compression = "none", .batch_records = 1, .records = 2'000}}};
constexpr std::array<int, 2> broker_counts = {1, 3};

/// Generates 100-byte lines that resemble a web server's log.
std::string lines(int count) {
  constexpr std::array<std::string_view, 4> pages = {"/orders", "/orders/new", "/login", "/search"};
  std::string text;
  std::uint64_t random = 1;
  for (int i = 0; i < count; ++i) {
    random = random * 6364136223846793005U + 1442695040888963407U;  // Knuth's MMIX generator

    // The requests are a millisecond apart, and their other fields are slices of `random`.
    std::string line = fmt::format("2026-01-01T{:02}:{:02}:{:02}.{:03}Z", i / 3'600'000 % 24,
                                   i / 60'000 % 60, i / 1'000 % 60, i % 1'000);
    line += fmt::format(" 10.0.{}.{}", random >> 56, random >> 48 & 255);
    line += fmt::format(" GET {}?id={}", pages[random >> 40 & 3], random >> 20 & 0xfffff);
    line += fmt::format(" 200 {}", random >> 8 & 0xfff);

    line.resize(99, '.');  // the newline is the hundredth byte
    text += line + "\n";
  }
  return text;
}

/// Runs a fresh cluster of brokers with empty logs.
class Brokers {
 public:
  Brokers(const Stage6& options, int count)
      : scratch_(options.folder),
        setup_{.program = options.broker,
               .data = scratch_.path(),
               .nodes = count,
               .serve = std::uint16_t{0},
               .controller = cluster::Controller{options.controller}} {
    cluster::choose_ports(setup_);
    cluster::start(processes_, setup_);
  }

  std::string servers() const { return fmt::format("127.0.0.1:{}", *setup_.serve); }
  const std::filesystem::path& folder() const { return scratch_.path(); }

 private:
  TemporaryFolder scratch_;
  cluster::Setup setup_;
  Fleet processes_;
};

double seconds_to_run(const std::vector<std::string>& command) {
  return seconds_of([&] { output_of(command); });
}

struct Rates {
  std::vector<double> written;  // records per second
  std::vector<double> read;
};

void measure(const Brokers& brokers, const Case& each, Rates& rates) {
  static int topics = 0;
  const std::string topic = fmt::format("topic-{}", ++topics);
  const std::string file = write_file(brokers.folder() / "lines", lines(each.records));

  const std::vector<std::string> kcat = {"kcat", "-q", "-b", brokers.servers(), "-t", topic};
  const auto with = [&](std::vector<std::string> more) {
    more.insert(more.begin(), kcat.begin(), kcat.end());
    return more;
  };

  const std::string one = write_file(brokers.folder() / "one", "x\n");
  output_of(with({"-P", "-l", one}));  // creates the topic

  const double writing =
      seconds_to_run(with({"-P", "-z", std::string(each.compression), "-X",
                           fmt::format("batch.num.messages={}", each.batch_records), "-l", file}));
  const double reading =
      seconds_to_run({"sh", "-c",
                      fmt::format("kcat -C -q -b {} -t {} -c {} > {}/read", brokers.servers(),
                                  topic, each.records + 1, brokers.folder().string())});

  rates.written.push_back(each.records / writing);
  rates.read.push_back(each.records / reading);
}

}  // namespace

std::string measure_log(const Stage6& options) {
  refuse_tmpfs(options.folder);
  const TemporaryFolder folder(options.folder);
  constexpr double megabytes_per_record = 100 / 1e6;

  std::array<std::array<Rates, cases.size()>, broker_counts.size()> all;
  std::vector<double> disk;
  for (int round = 1; round <= options.rounds; ++round) {
    constexpr std::size_t bytes_per_flush = 1 << 20;
    disk.push_back(flushes_per_second(folder.path(), bytes_per_flush, /*seconds=*/1) *
                   bytes_per_flush / 1e6);
    for (std::size_t i = 0; i < broker_counts.size(); ++i) {
      const Brokers brokers(options, broker_counts[i]);
      for (std::size_t j = 0; j < cases.size(); ++j) {
        stop_if_interrupted();
        measure(brokers, cases[j], all[i][j]);
        fmt::print(stderr, "round {} of {}, {} brokers, {}: {:.0f} records/s\n", round,
                   options.rounds, broker_counts[i], cases[j].compression,
                   all[i][j].written.back());
      }
    }
  }

  TextTable table;
  table.add(
      "\nkcat writes records of 100 bytes to four partitions, and reads them again. Each broker "
      "writes\nthem to its disk. This machine's disk writes {:.0f} MB/s, with a flush after each "
      "MB.\n\n"
      "\t{}\t{}\t{}\t{}\t{}\t{}\t{}\n",
      summarize(disk).median, "brokers", "batches", "compression", "written: records/s", "MB/s",
      "read: records/s", "MB/s");

  for (std::size_t i = 0; i < broker_counts.size(); ++i) {
    for (std::size_t j = 0; j < cases.size(); ++j) {
      const double written = summarize(all[i][j].written).median;
      const double read = summarize(all[i][j].read).median;
      table.add("\t{}\t{}\t{}\t{:.0f}\t{:.1f}\t{:.0f}\t{:.1f}\n", broker_counts[i],
                cases[j].batch_records, cases[j].compression, written,
                written * megabytes_per_record, read, read * megabytes_per_record);
    }
  }
  table.print();
  return "";
}

}  // namespace octet::bench
