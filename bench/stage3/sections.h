#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace octet::bench {

struct Options {
  int rounds = 5;
  double seconds = 1;  // about how long each load of the store takes
  std::size_t keys = 500'000;
  std::size_t trials = 5'000;
  std::string folder = ".";  // where servers keep their data: on a disk, not in memory
  std::string node;          // the program of one node, built from store_node.cc
  std::string page = "bench-3.html";
};

/// Each of these measures, prints its tables, and returns its section of the page.
std::string bench_placements(const Options& options);
std::string bench_store(const Options& options);

/// The cells of a line. The terminal and the page show the same rows, and the first is the heading.
using Row = std::vector<std::string>;
using Rows = std::vector<Row>;

/// A column with a negative width is aligned to the left.
void print_table(const Rows& rows, const std::vector<int>& widths);
std::string html_table(const std::string& caption, const Rows& rows);

/// "9.1 %".
std::string as_percent(double share);

}  // namespace octet::bench
