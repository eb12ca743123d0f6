// explain_run TRACE OUTPUT: writes the explanation of a failed run as JSON, for a grader's reports.
#include <fmt/format.h>

#include <exception>
#include <fstream>
#include <nlohmann/json.hpp>

#include "runtime/support/exit_status.h"
#include "runtime/trace/json_lines.h"
#include "viewer/explain/story.h"

namespace octet::explain {
namespace {

void write_explanation(const char* trace_file, const char* output) {
  std::ifstream in(trace_file, std::ios::binary);
  if (!in) throw std::runtime_error(fmt::format("cannot read {}", trace_file));
  const trace::Trace trace = trace::read_json_lines(in);
  const Run run(trace);
  const std::vector<Finding> findings = findings_of(run);

  nlohmann::json story = nlohmann::json::array();
  for (const StoryLine& line : story_of(run, findings)) {
    story.push_back({{"rank", line.rank}, {"when", line.when}, {"text", line.text}});
  }

  std::ofstream out(output, std::ios::binary);
  out << nlohmann::json{{"story", story}, {"listing", listing_of(run, findings)}};
  if (!out.flush()) throw std::runtime_error(fmt::format("cannot write {}", output));
}

}  // namespace
}  // namespace octet::explain

int main(int argc, char** argv) try {
  if (argc != 3) throw std::invalid_argument("usage: explain_run TRACE OUTPUT");
  octet::explain::write_explanation(argv[1], argv[2]);
  return octet::exit_status::success;
} catch (const std::exception& error) {
  std::fprintf(stderr, "%s\n", error.what());
  return octet::exit_status::is_machine_fault(error) ? octet::exit_status::no_result
                                                     : octet::exit_status::invalid_input;
}
