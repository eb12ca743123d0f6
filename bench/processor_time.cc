#include "bench/processor_time.h"

#include "graders/dsl/net/proc.h"
#include "graders/dsl/sandbox/process_tree.h"

namespace octet::bench {

double ProcessorTime::us_for_each(double requests) const {
  return std::chrono::duration<double, std::micro>(so_far() - before_).count() / requests;
}

std::chrono::nanoseconds ProcessorTime::so_far() const {
  std::chrono::nanoseconds used = grading::cpu_time_of(process_);
  for (const pid_t child : grading::living_children(process_)) used += grading::cpu_time_of(child);
  return used;
}

}  // namespace octet::bench
