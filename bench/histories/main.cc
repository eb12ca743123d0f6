// ./lab bench histories: the time and memory of ./lab check-history on long histories.
#include <fmt/format.h>
#include <fmt/os.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <map>

#include "bench/process.h"
#include "bench/program.h"
#include "checker/transactions/tests/database.h"
#include "runtime/temporary_folder.h"

namespace octet::bench {
namespace {

using namespace checker;

std::string edn_of(const Step& step, bool has_result, bool is_list) {
  constexpr const char* names[] = {"r", "append", "w"};
  std::string value = fmt::format("{}", fmt::join(step.seen(), " "));
  if (step.kind == Step::Kind::read && is_list) value = "[" + value + "]";
  if (step.kind == Step::Kind::read && (!has_result || value.empty())) value = "nil";
  return fmt::format("[:{} {} {}]", names[static_cast<int>(step.kind)], step.key, value);
}

void write_history(const Workload& workload, const std::string& file) {
  constexpr const char* outcomes[] = {"ok", "fail", "info"};
  const Transactions history = run_database(workload, /*seed=*/1);
  std::map<std::size_t, const Transaction*> events;
  for (const Transaction& one : history) events[one.called] = events[one.returned] = &one;

  auto out = fmt::output_file(file);
  for (const auto& [time, one] : events) {
    const std::string type =
        time == one->called ? "invoke" : outcomes[static_cast<int>(one->outcome)];
    std::vector<std::string> steps;
    for (const Step& step : one->steps) {
      steps.push_back(edn_of(step, type == "ok", workload.writes == Step::Kind::append));
    }
    out.print("{{:process {}, :type :{}, :f :txn, :value [{}]}}\n", one->client, type,
              fmt::join(steps, " "));
  }
}

void measure(const std::string& lab, Step::Kind writes, std::size_t count) {
  const std::pair<Level, std::string> levels[] = {
      {Level::strict_serializable, "strict-serializable"},
      {Level::serializable, "serializable"},
      {Level::snapshot_isolation, "snapshot-isolation"}};
  const TemporaryFolder folder;
  const std::string file = folder.path() / "history.edn";

  for (const auto& [level, name] : levels) {
    write_history({.level = level,
                   .writes = writes,
                   .transaction_count = count,
                   .client_count = 10,
                   .key_count = 100},
                  file);
    fmt::print("100 {}, {} MB: {}", writes == Step::Kind::append ? "lists" : "registers",
               std::filesystem::file_size(file) / 1'000'000,
               output_of({lab, "check-history", file, "--level", name}));
  }
}

}  // namespace
}  // namespace octet::bench

int main(int argc, char** argv) {
  using namespace octet::bench;
  CLI::App app("Benchmark the transaction checker.", "bench_histories");
  std::string lab;
  app.add_option("LAB", lab)->required();
  return run_program(app, argc, argv, [&] {
    measure(lab, Step::Kind::append, 100'000);
    measure(lab, Step::Kind::write, 100'000);
    return true;
  });
}
