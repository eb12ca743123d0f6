#include "bench/process.h"

#include <fstream>
#include <stdexcept>

#include "bench/interrupt.h"
#include "runtime/process/child_process.h"

namespace octet::bench {

std::string output_of(const std::vector<std::string>& command) {
  ChildProcess process(
      {.command = command, .output = Launch::Output::pipe, .errors = Launch::Output::discard});
  std::string output;
  while (const auto line = process.read_line()) output += *line + "\n";
  if (process.wait() == ExitStatus{}) return output;
  stop_if_interrupted();  // which has ended the program, too
  throw std::runtime_error(command[0] + " failed");
}

ScratchFolder::ScratchFolder(const std::filesystem::path& folder)
    : folder_(std::filesystem::absolute(folder)) {
  std::filesystem::create_directories(folder_);
}

ScratchFolder::~ScratchFolder() {
  std::error_code ignored;
  std::filesystem::remove_all(folder_, ignored);
}

std::string ScratchFolder::write(const std::string& name, const std::string& text) const {
  std::ofstream(folder_ / name) << text;
  return folder_ / name;
}

}  // namespace octet::bench
