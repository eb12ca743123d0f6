#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/stages/6-mapreduce/books_job.h"

/// Turns the output of the job in books_job.h into a report, after checking that it is correct.
namespace octet::service::app::books {

using Counts = std::map<std::string, std::uint64_t>;

/// The keys and values that the reduce tasks have emitted.
using Output = std::multimap<std::string, std::string>;

struct Report {
  Counts totals;
  std::map<std::string, Counts> sections;
  std::vector<WrongSeat> wrong_seats;
};

/// Runs the job in this process, without any of the student's code.
Output run_sequentially(const std::string& input);

/// Throws SolutionError unless `output` is what run_sequentially() makes of `input`. A MapReduce
/// that loses records could otherwise hide the very discrepancies that we are looking for.
void check_output(const Output& output, const std::string& input);

/// Requires an output that has passed check_output().
Report summarize(const Output& output);

}  // namespace octet::service::app::books
