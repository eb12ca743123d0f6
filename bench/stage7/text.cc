#include <fmt/format.h>
#include <fmt/ranges.h>
#include <malloc.h>

#include <ctime>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <vector>

#include "bench/interrupt.h"
#include "bench/process.h"
#include "bench/samples.h"
#include "bench/stage7/table.h"
#include "bench/stage7/typing.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/text_table.h"
#include "stage7-crdt-bft/api/solution.h"

namespace octet::bench {
namespace {

struct Library {
  std::string package;  // name of the npm package
  Unit unit = Unit::utf16;
};
/// Keyed by the names that libraries.mjs uses.
const std::map<std::string, Library> libraries = {
    {"automerge", {"@automerge/automerge"}},
    {"diamond-types", {"diamond-types-node", Unit::characters}},
    {"loro", {"loro-crdt"}},
    {"yjs", {"yjs"}}};

struct Costs {
  std::vector<double> edit_s;
  std::vector<double> restore_s;
  std::vector<double> backup_bytes;
  std::vector<double> memory_bytes;
};

/// We measure CPU time, since this work never blocks.
template <class Work>
double seconds(Work work) {
  const std::clock_t start = std::clock();
  work();
  return static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
}

std::size_t memory_in_use() {
  const auto memory = mallinfo2();
  return memory.uordblks + memory.hblkhd;
}

void edit(crdt::AnyText& text, const EditingTrace& typing) {
  for (const auto& [index, erased, inserted] : typing.edits) {
    if (erased > 0) text.erase(index, erased);
    if (!inserted.empty()) text.insert(index, inserted);
  }
}

void measure_octet(const EditingTrace& typing, Costs& costs) {
  const std::size_t before = memory_in_use();
  const auto author = crdt::make_text(1);
  costs.edit_s.push_back(seconds([&] { edit(*author, typing); }));
  author->take_changes();  // an editor would have sent these already
  costs.memory_bytes.push_back(static_cast<double>(memory_in_use() - before));

  const Bytes backup = author->save();
  costs.backup_bytes.push_back(static_cast<double>(backup.size()));
  std::unique_ptr<crdt::AnyText> restored;
  costs.restore_s.push_back(seconds([&] { restored = crdt::restore_text(2, backup); }));

  if (author->text() == typing.end && restored->text() == typing.end) return;
  throw std::runtime_error("a replica's final text differs from the trace's");
}

/// Times sending and receiving one message per edit, as in live collaboration.
std::pair<double, double> measure_changes(const EditingTrace& typing) {
  const auto author = crdt::make_text(1);
  const auto reader = crdt::make_text(2);
  std::vector<Bytes> changes;
  const double sending = seconds([&] {
    for (const auto& each : typing.edits) {
      edit(*author, {{}, {each}, {}});
      changes.push_back(author->take_changes());
    }
  });

  const double receiving = seconds([&] {
    for (const Bytes& change : changes) reader->receive(change);
  });
  return {sending, receiving};
}

void measure_library(const Stage7& options, const std::string& library, const std::string& file,
                     Costs& costs) {
  const auto result = nlohmann::json::parse(
      output_of({"node", "--expose-gc", options.others, options.libraries, library, file}));
  costs.edit_s.push_back(result.at("edit_s"));
  costs.restore_s.push_back(result.at("restore_s"));
  costs.backup_bytes.push_back(result.at("backup_bytes"));
  costs.memory_bytes.push_back(result.at("memory_bytes"));
}

void add_row(TextTable& table, const std::string& name, const Costs& costs,
             std::size_t characters) {
  table.add("\t{}\t{}\t{:.3f} s\t{:.0f} kB\t{:.0f}\n", name,
            as_text(summarize(costs.edit_s), 3, " s"), summarize(costs.restore_s).median,
            summarize(costs.backup_bytes).median / 1000,
            summarize(costs.memory_bytes).median / static_cast<double>(characters));
}

bool is_installed(const Library& library, const Stage7& options) {
  return exists(options.libraries / "node_modules" / library.package);
}

/// Prints a command for installing any missing libraries.
void print_missing(const Stage7& options) {
  std::vector<std::string> packages;
  for (const auto& [name, library] : libraries) {
    if (!is_installed(library, options)) packages.push_back(library.package);
  }
  if (packages.empty()) return;
  fmt::print("missing: {}. With Node.js, this installs them:\n  npm install --prefix {} {}\n",
             fmt::join(packages, ", "), options.libraries.string(), fmt::join(packages, " "));
}

using Table = std::map<std::string, Costs>;

/// Replays this trace in our CRDT and every installed library.
Table measure(const EditingTrace& typing, const Stage7& options) {
  const TemporaryFolder scratch(options.folder);
  const auto file_for = [&](Unit unit) {
    return scratch.path() / (unit == Unit::utf16 ? "utf16.json" : "characters.json");
  };
  for (const Unit unit : {Unit::utf16, Unit::characters}) {
    write(convert_indices(unit, typing), file_for(unit));
  }

  const EditingTrace ours = convert_indices(Unit::bytes, typing);
  Table all;
  for (int round = 1; round <= options.rounds; ++round) {
    measure_octet(ours, all["octet"]);
    for (const auto& [name, library] : libraries) {
      if (!is_installed(library, options)) continue;
      stop_if_interrupted();
      fmt::print(stderr, "{}, round {} of {}: {}\n", typing.name, round, options.rounds, name);
      measure_library(options, name, file_for(library.unit), all[name]);
    }
  }
  return all;
}

void print(const EditingTrace& typing, const Table& all) {
  const std::size_t characters = count_characters(typing.end);
  fmt::print("\nA text after {} edits ({}), with {} characters. Seconds are CPU time.\n\n",
             typing.edits.size(), typing.name, characters);

  TextTable table;
  table.add("\t\tall edits\trestore\tbackup\tbytes/char\n");
  for (const auto& [name, costs] : all) add_row(table, name, costs, characters);
  table.print();

  const auto [sending, receiving] = measure_changes(convert_indices(Unit::bytes, typing));
  fmt::print(
      "\nWith a message for each edit, octet needs {:.3f} s to write and {:.3f} s to read.\n",
      sending, receiving);
}

/// Prints each library's editing time relative to ours, with one row per trace.
void print_ratios(const std::map<std::string, Table>& tables) {
  TextTable table;
  table.add("\nTime to apply all edits, as a multiple of octet's time:\n\n\t");
  for (const auto& [name, library] : libraries) table.add("\t{}", name);

  for (const auto& [session, all] : tables) {
    table.add("\n\t{}", session);
    for (const auto& [name, library] : libraries) {
      const auto costs = all.find(name);
      table.add(
          "\t{}",
          costs == all.end()
              ? "-"
              : fmt::format("{:.1f}", ratio(costs->second.edit_s, all.at("octet").edit_s).median));
    }
  }
  table.add("\n");
  table.print();
}

}  // namespace

std::string compare_texts(const Stage7& options) {
  std::vector<EditingTrace> sessions;
  for (const std::string& file : options.typing) sessions.push_back(read_trace(file));
  if (sessions.empty()) sessions.push_back(synthetic_trace());

  std::map<std::string, Table> tables;
  for (const EditingTrace& typing : sessions) {
    tables[typing.name] = measure(typing, options);
    print(typing, tables[typing.name]);
  }

  print_ratios(tables);
  print_missing(options);
  return "";
}

}  // namespace octet::bench
