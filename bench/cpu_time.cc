#include "bench/cpu_time.h"

#include "graders/harness/kernel/proc.h"
#include "graders/harness/kernel/process_tree.h"

namespace octet::bench {

double CpuTime::us_per_request(double requests) const {
  return std::chrono::duration<double, std::micro>(total() - before_).count() / requests;
}

std::chrono::nanoseconds CpuTime::total() const {
  std::chrono::nanoseconds used = grading::cpu_time_of(process_);
  for (const pid_t child : grading::living_children(process_)) used += grading::cpu_time_of(child);
  return used;
}

}  // namespace octet::bench
