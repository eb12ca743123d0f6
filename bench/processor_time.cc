#include "bench/processor_time.h"

#include <fmt/core.h>

#include <fstream>

#include "graders/dsl/net/proc.h"

namespace octet::bench {

double ProcessorTime::us_for_each(double requests) const {
  return std::chrono::duration<double, std::micro>(so_far() - before_).count() / requests;
}

std::chrono::nanoseconds ProcessorTime::so_far() const {
  std::chrono::nanoseconds used = grading::cpu_time_of(process_);
  std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", process_));
  for (pid_t child = 0; children >> child;) used += grading::cpu_time_of(child);
  return used;
}

}  // namespace octet::bench
