// draw_run NAME.trace: writes the page NAME.html, from the viewer.html beside this program.
#include <fmt/format.h>

#include <exception>
#include <filesystem>
#include <sstream>
#include <stdexcept>

#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "runtime/support/exit_status.h"
#include "runtime/trace/json_lines.h"
#include "viewer/recording.h"

namespace octet::view {
namespace {

namespace fs = std::filesystem;

void draw_run(fs::path file) {
  std::istringstream in(read_file(file));
  const trace::Trace trace = trace::read_json_lines(in);

  const fs::path viewer = fs::read_symlink("/proc/self/exe").replace_filename("viewer.html");
  replace_file(file.replace_extension(".html"), page_of(read_file(viewer), script_of(trace)));
}

}  // namespace
}  // namespace octet::view

int main(int argc, char** argv) try {
  if (argc != 2) throw std::invalid_argument("usage: draw_run NAME.trace");
  octet::view::draw_run(argv[1]);
  return octet::exit_status::success;
} catch (const std::exception& error) {
  std::fprintf(stderr, "cannot draw the run: %s\n", error.what());
  return octet::exit_status::after(error);
}
