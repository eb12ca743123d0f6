#include "graders/harness/runner/explanation.h"

#include <exception>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "graders/harness/sandbox/locations.h"
#include "graders/harness/sandbox/sandbox.h"
#include "runtime/descriptor.h"
#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/text/untrusted_text.h"

namespace octet::grading {
namespace {

nlohmann::json run_explainer(const std::string& trace_file) {
  int descriptor = -1;
  const Report* const unused = make_report(descriptor);
  const Descriptor owner(descriptor);

  const TemporaryFolder folder;
  const std::string file = folder.path() / "explanation.json";
  const SandboxResult result = run_in_sandbox(explainer_program, {"explain_run", trace_file, file},
                                              {}, *unused, {.resident = SIZE_MAX});
  if (result.status == 0) return nlohmann::json::parse(read_file(file));

  const std::string problem(last_lines(result.standard_error.text(), 1));
  throw std::runtime_error(problem.empty() ? "explain_run was stopped" : problem);
}

}  // namespace

void add_explanation(Outcome& outcome) try {
  const nlohmann::json explanation = run_explainer(outcome.trace_file);
  for (const nlohmann::json& line : explanation.at("story")) {
    outcome.story.push_back({line.at("rank"), line.at("when"), line.at("text")});
  }
  for (const nlohmann::json& row : explanation.at("listing")) outcome.steps.push_back(row);
} catch (const std::exception& error) {
  outcome.story = {{.text = "This run has no explanation: " + printable_line(error.what())}};
  outcome.steps.push_back(outcome.story.front().text);
}

}  // namespace octet::grading
