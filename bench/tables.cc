#include "bench/tables.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <set>

#include "bench/interrupt.h"
#include "bench/page.h"
#include "bench/program.h"

namespace octet::bench {

int run_tables(CLI::App& app, int argc, char** argv, const std::string& title,
               const std::vector<Table>& tables) {
  std::string only;
  std::string page;
  std::set<std::string> names;
  for (const Table& table : tables) names.insert(table.name);
  app.add_option("--only", only, "Measure only this table")->check(CLI::IsMember(names));
  app.add_option("--page", page, "Output file for the plots")->required();

  return run_program(app, argc, argv, [&] {
    check_overwritable(page);

    bool all_measured = true;
    std::vector<std::string> sections;
    for (const Table& table : tables) {
      if (!only.empty() && table.name != only) continue;
      try {
        const std::string section = table.measure();
        if (!section.empty()) sections.push_back(section);
      } catch (const Interrupted&) {
        throw;
      } catch (const std::exception& problem) {
        fmt::print(stderr, "{}\n", problem.what());
        all_measured = false;
      }
      fmt::print("\n");
    }

    if (sections.empty()) return all_measured;
    write_page(page, title, sections);
    fmt::print("plots: {}\n", std::filesystem::absolute(page).string());
    return all_measured;
  });
}

}  // namespace octet::bench
