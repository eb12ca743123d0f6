#include "bench/plot.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

#include "bench/page.h"
#include "runtime/process/child_process.h"
#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"

namespace octet::bench {
namespace {

// Sizes in pixels.
constexpr std::size_t plot_width = 480;
constexpr std::size_t axis_height = 50;
constexpr std::size_t bar_height = 34;

/// Runs the commands and returns the resulting <svg> element, without the XML prolog.
std::string run_gnuplot(std::size_t width, std::size_t height, const std::string& commands) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "script") << fmt::format(
      "set terminal svg size {},{} dynamic noenhanced font 'sans-serif,12' background 'white'\n"
      "set output 'plot.svg'\n"
      "set encoding utf8\n"
      "set border 3\n"  // the left and bottom edges
      "set tics nomirror\n"
      "set grid\n"
      "{}",
      width, height, commands);

  ChildProcess gnuplot({.command = {"env", "-C", folder.path(), "gnuplot", "-d", "script"}});
  if (gnuplot.wait() != ExitStatus{}) {
    throw std::runtime_error("cannot draw the plots; is gnuplot-nox installed?");
  }

  const std::string file = read_file(folder.path() / "plot.svg");
  return file.substr(file.find("<svg"));
}

}  // namespace

std::string svg(const std::vector<Bar>& bars) {
  std::string data;
  double maximum = 1e-9;  // gnuplot rejects an empty range, even if all values are 0
  for (const auto& [name, value, text] : bars) {
    data += fmt::format("\"{}\" {} {} {} \"{}\"\n", name, value.median, value.min, value.max, text);
    maximum = std::max(maximum, value.max);
  }

  // The columns of the data are 1: name, 2: median, 3: minimum, 4: maximum and 5: text. Column 0
  // is the number of the row.
  constexpr double room_for_text = 1.35;  // the axis extends beyond the longest whisker
  const std::string commands = fmt::format(
      "$bars << END\n{}END\n"
      "unset key\n"
      "unset grid\n"
      "set style fill solid 0.6\n"
      "plot [0:{}] [{}-0.5:-0.5] "  // the first row is at the top
      "$bars using ($2/2):0:($2/2):(0.3):ytic(1) with boxxyerror linecolor 3, "  // bars
      "'' using 2:0:3:4 with xerrorbars linecolor 'black', "                     // whiskers
      "'' using 4:0:5 with labels left offset 1,0\n",                            // texts
      data, room_for_text * maximum, bars.size());

  return run_gnuplot(plot_width, axis_height + bar_height * bars.size(), commands);
}

std::string figure(const std::string& title, const std::string& caption, const Axis& x,
                   const plot::Panel& panel) {
  return figure(title, caption,
                to_svg(plot::Chart{.description = title, .x = x, .panels = {panel}}));
}

}  // namespace octet::bench
