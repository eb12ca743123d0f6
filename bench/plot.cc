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

constexpr std::size_t plot_width = 480;

std::string run_gnuplot(std::size_t width, std::size_t height, const std::string& commands) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "script") << fmt::format(
      "set terminal svg size {},{} dynamic noenhanced font 'sans-serif,12' background 'white'\n"
      "set output 'plot.svg'; set encoding utf8; set border 3; set tics nomirror; set grid\n{}",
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
  double maximum = 1e-9;
  for (const auto& [name, value, text] : bars) {
    data += fmt::format("\"{}\" {} {} {} \"{}\"\n", name, value.median, value.min, value.max, text);
    maximum = std::max(maximum, value.max);
  }

  return run_gnuplot(
      plot_width, 50 + 34 * bars.size(),
      fmt::format("$bars << END\n{}END\nunset key; unset grid; set style fill solid 0.6\n"
                  "plot [0:{}] [{}-0.5:-0.5] $bars using ($2/2):0:($2/2):(0.3):ytic(1) with "
                  "boxxyerror linecolor 3, "
                  "'' using 2:0:3:4 with xerrorbars linecolor 'black', '' using 4:0:5 with labels "
                  "left offset 1,0\n",
                  data, 1.35 * maximum, bars.size()));
}

std::string figure(const std::string& title, const std::string& caption, const Axis& x,
                   const plot::Panel& panel) {
  return figure(title, caption,
                to_svg(plot::Chart{.description = title, .x = x, .panels = {panel}}));
}

}  // namespace octet::bench
