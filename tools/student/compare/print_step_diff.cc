// print_step_diff PART prints what each step changes in our solution as JSON, for ./lab compare.
#include <fmt/format.h>

#include <exception>
#include <stdexcept>
#include <string>

#include "runtime/support/exit_status.h"
#include "tools/shared/project/parts.h"
#include "tools/student/compare/step_diffs.h"

int main(int argc, char** argv) {
  using namespace octet;
  try {
    if (argc != 2) throw std::runtime_error("usage: print_step_diff PART");
    const std::string id = argv[1];
    const lab::StageFolder stage = lab::find_project().stage(id.substr(0, 1));
    const lab::Part part = lab::select_parts(stage, {id}).at(0);

    fmt::print("{}", nlohmann::json(compare::step_diffs(stage, part)).dump());
    return 0;
  } catch (const std::exception& problem) {
    fmt::print(stderr, "{}\n", problem.what());
    return octet::exit_status::after(problem);
  }
}
