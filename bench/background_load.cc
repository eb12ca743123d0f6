#include "bench/background_load.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <string>

#include "bench/samples.h"

namespace octet::bench {
namespace {

double now_s() {
  return in_seconds(std::chrono::steady_clock::now().time_since_epoch());
}

double cpu_s(int who) {
  rusage used{};
  getrusage(who, &used);
  const auto seconds = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  };
  return seconds(used.ru_utime) + seconds(used.ru_stime);
}

double own_cpu_s() {
  return cpu_s(RUSAGE_SELF) + cpu_s(RUSAGE_CHILDREN);
}

/// Sums the first line of /proc/stat (user, nice, system, idle, iowait, irq, softirq and steal
/// ticks), excluding idle and iowait.
double total_cpu_s() {
  std::ifstream stat("/proc/stat");
  std::string cpu;
  stat >> cpu;

  double busy = 0;
  constexpr int columns = 8;
  constexpr int idle = 3;
  constexpr int iowait = 4;
  for (int column = 0; column < columns; ++column) {
    double ticks = 0;
    stat >> ticks;
    if (column != idle && column != iowait) busy += ticks;
  }
  return busy / static_cast<double>(sysconf(_SC_CLK_TCK));
}

}  // namespace

BackgroundLoad::BackgroundLoad()
    : start_s_(now_s()), own_cpu_s_(own_cpu_s()), total_cpu_s_(total_cpu_s()) {}

double BackgroundLoad::cpus() const {
  const double background = total_cpu_s() - total_cpu_s_ - (own_cpu_s() - own_cpu_s_);
  return std::max(background, 0.0) / (now_s() - start_s_);
}

double BackgroundLoad::cpu_count() {
  return static_cast<double>(sysconf(_SC_NPROCESSORS_ONLN));
}

}  // namespace octet::bench
