// Measures the size and the speed of several encodings with the same message.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <chrono>
#include <stdexcept>
#include <string>
#include <vector>

#include "bench/program.h"
#include "bench/samples.h"
#include "bench/stage2/encodings.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

constexpr double measurement_s = 0.05;  // duration of one measurement

Order order_with(std::size_t items) {
  Order order{.id = 1'000'042,
              .note = "please ring twice",
              .customer = "Ann Example",
              .coupons = {7, 31'415},
              .balance_cents = -1250,
              .items = {},
              .due_day = 20'000,
              .labels = {"gift", "fragile"}};

  for (std::size_t i = 0; i < items; ++i) {
    const auto number = static_cast<std::int64_t>(i);
    order.items.push_back({"article number " + std::to_string(i), 1 + i % 12, -number % 500});
  }
  return order;
}

/// Returns the mean time per call in nanoseconds, measured over `measurement_s`.
template <class Call>
double nanoseconds(Call call) {
  using Clock = std::chrono::steady_clock;
  std::size_t calls = 0;
  std::chrono::duration<double> taken{};
  for (const auto start = Clock::now(); taken.count() < measurement_s;
       taken = Clock::now() - start) {
    constexpr int calls_per_reading = 16;  // keeps the clock's own cost out of the result
    for (int i = 0; i < calls_per_reading; ++i) call();
    calls += calls_per_reading;
  }
  return taken.count() * 1e9 / static_cast<double>(calls);
}

/// One encoding's times, with one entry per round.
struct Times {
  std::vector<double> encode;
  std::vector<double> decode;
};

/// Interleaves the encodings so that background load affects them equally.
std::vector<Times> measure(const std::vector<Encoding>& encodings, int rounds) {
  std::vector<Times> times(encodings.size());
  std::size_t sink = 0;  // prevents the compiler from optimizing the calls away
  for (int round = 0; round < rounds; ++round) {
    for (std::size_t i = 0; i < encodings.size(); ++i) {
      const Encoding& encoding = encodings[i];
      const std::string bytes = encoding.encode();
      times[i].encode.push_back(nanoseconds([&] { sink += encoding.encode().size(); }));
      times[i].decode.push_back(nanoseconds([&] { sink += encoding.decode(bytes) ? 1 : 0; }));
    }
  }

  if (sink == 0) throw std::runtime_error("nothing was encoded");
  return times;
}

void add_times(TextTable& table, const std::vector<double>& times,
               const std::vector<double>& others) {
  table.add("\t{:.0f} ns\t{:.2f}", summarize(times).median, ratio(times, others).median);
}

void bench_order(const std::string& what, const Order& order, int rounds) {
  const std::vector<Encoding> encodings = {protobuf_encoding(order), octet_encoding(order),
                                           cereal_encoding(order), json_encoding(order)};
  for (const Encoding& encoding : encodings) {
    if (!encoding.decode(encoding.encode())) {
      throw std::runtime_error(encoding.name + " cannot decode its own output");
    }
  }

  const std::vector<Times> times = measure(encodings, rounds);
  const auto baseline_bytes = static_cast<double>(encodings[0].encode().size());

  TextTable table;
  table.add("\n\t{}\t{}\t{}\t{}\t{}\t{}\t{}\n", what, "bytes", "ratio", "encode", "ratio", "decode",
            "ratio");

  for (std::size_t i = 0; i < encodings.size(); ++i) {
    const std::size_t size = encodings[i].encode().size();
    table.add("\t{}\t{}\t{:.2f}", encodings[i].name, size,
              static_cast<double>(size) / baseline_bytes);
    add_times(table, times[i].encode, times[0].encode);
    add_times(table, times[i].decode, times[0].decode);
    table.add("\n");
  }

  const std::size_t avro = avro_size(order);
  table.add("\t{}\t{}\t{:.2f}\n", "Avro, by its rules", avro,
            static_cast<double>(avro) / baseline_bytes);
  table.print();
}

bool bench_stage2(int rounds) {
  fmt::print("Times per message (medians of {} rounds); ratios are relative to Protocol Buffers.\n",
             rounds);
  bench_order("an order of 1 item", order_with(1), rounds);
  bench_order("an order of 10 items", order_with(10), rounds);
  bench_order("an order of 1000 items", order_with(1000), rounds);
  return true;
}

}  // namespace
}  // namespace octet::bench

int main(int argc, char** argv) {
  int rounds = 5;
  CLI::App app("Benchmark several encodings of the same message.", "bench_2");
  app.add_option("--rounds", rounds, "How often each case is measured");
  return octet::bench::run_program(app, argc, argv,
                                   [&] { return octet::bench::bench_stage2(rounds); });
}
