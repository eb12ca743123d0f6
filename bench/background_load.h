#pragma once

namespace octet::bench {

/// What everybody else's work takes of this machine's CPUs, since the object was made. Work
/// of ours is this process's and that of its children that have ended; ask when all have.
class BackgroundLoad {
 public:
  BackgroundLoad();

  /// How many CPUs it kept busy, on average.
  double cpus() const;

  /// How many there are.
  static double cpu_count();

 private:
  double start_s_;
  double own_cpu_s_;
  double total_cpu_s_;
};

}  // namespace octet::bench
