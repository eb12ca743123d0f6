#include "tools/student/view/pages.h"

#include <fmt/format.h>

#include <fstream>

#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/student/view/drawings.h"
#include "viewer/recording.h"

namespace octet::lab {

std::string viewer_page(const Project& project, const std::string& recording,
                        const std::filesystem::path& lesson) {
  if (!lesson.empty()) read_drawings(lesson);  // the page would silently ignore a mistake

  // In a locale that isn't installed, Bash would add a warning to the page.
  const Captured page =
      capture({"env", "LC_ALL=C", "bash", project.root() / "viewer/assemble", lesson});
  if (page.status != 0) throw Failure(last_line(page.output));

  return view::page_of(page.output, recording);
}

std::string page_of_picture(const std::string& picture) {
  return fmt::format(
      "{}\n<html lang='en'><meta charset='utf-8'><title>Octet</title>\n"
      "<style>svg {{ display: block; margin: auto; max-width: 100%; height: auto }}</style>\n{}",
      view::page_marker, picture);
}

void check_drawable(const trace::Trace& trace) {
  // Every event gets a vector clock with an entry for each lane.
  constexpr std::size_t max_lanes = 2'000;
  constexpr std::size_t max_clock_entries = 20'000'000;

  const std::size_t lanes = trace.nodes.size() + trace.clients.size();
  if (lanes <= max_lanes && lanes * trace.events.size() <= max_clock_entries) return;
  throw Failure(fmt::format(
      "cannot draw {} events of {} nodes and clients; the limits are {} nodes and clients, and {} "
      "million for the product of both numbers. Try ./lab view --text",
      trace.events.size(), lanes, max_lanes, max_clock_entries / 1'000'000));
}

void write_page(const std::filesystem::path& file, const std::string& page) {
  std::string beginning(view::page_marker.size(), '\0');
  if (std::filesystem::is_regular_file(file)) {
    std::ifstream(file, std::ios::binary).read(beginning.data(), std::ssize(beginning));
  }
  if (std::filesystem::exists(file) && beginning != view::page_marker) {
    throw Failure(file.string() +
                  " exists and is not a trace viewer page; choose another file with --out");
  }
  write_file(file, page);
}

}  // namespace octet::lab
