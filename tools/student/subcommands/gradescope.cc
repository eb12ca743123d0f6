#include "tools/student/subcommands/gradescope.h"

#include <fmt/format.h>

#include <cmath>

#include "runtime/version.h"
#include "tools/shared/files/files.h"
#include "tools/student/compare/measures.h"

namespace octet::lab::gradescope {

using Results = nlohmann::ordered_json;

void write(const std::string& file, Results results) {
  if (file.empty()) return;
  results["output_format"] = "text";  // the default is HTML, which would swallow <int>
  results["extra_data"]["version"] = octet_version;
  // We replace invalid UTF-8, which can occur in a student's file names.
  write_file(file, results.dump(/*indent=*/2, ' ', /*ensure_ascii=*/false,
                                Results::error_handler_t::replace) +
                       '\n');
}

void add_remarks(const std::string& file, const std::string& remarks) {
  if (remarks.empty() || !std::filesystem::is_regular_file(file)) return;
  Results results = Results::parse(read_file(file));
  results["output"] = results.value("output", "") + "\n\n" + remarks;
  write(file, results);
}

void add_leaderboard(const std::string& file, const StageFolder& stage, const Grade& grade) try {
  if (!std::filesystem::is_regular_file(file)) return;
  Results results = Results::parse(read_file(file));
  for (const auto& [name, number] :
       compare::leaderboard_values(compare::read_measures(stage), grade)) {
    results["leaderboard"].push_back(
        {{"name", name}, {"value", std::round(100 * number) / 100}, {"order", "asc"}});
  }
  write(file, results);
} catch (const std::exception& error) {  // a leaderboard error must not affect the grade
  fmt::print(stderr, "skipping the leaderboard: {}\n", error.what());
}

}  // namespace octet::lab::gradescope
