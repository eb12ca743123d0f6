#include <gtest/gtest.h>

#include <filesystem>
#include <string>

#include "runtime/temporary_folder.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::lab {
namespace {

/// Fakes the system files that tools/build-jobs reads, for a machine with four CPUs.
class Machine {
 public:
  Machine(const std::string& groups, int free_megabytes) {
    write("proc/self/cgroup", groups);
    write("proc/meminfo", "MemAvailable: " + std::to_string(free_megabytes) + "000 kB");
  }

  void write(const std::filesystem::path& file, const std::string& text) const {
    write_with_folders(folder_.path() / file, text + '\n');
  }

  std::string jobs() const {
    return capture({"env", "OMP_NUM_THREADS=4", OCTET_ROOT "/tools/build-jobs", folder_.path()})
        .output;
  }

 private:
  TemporaryFolder folder_;
};

TEST(BuildJobs, DependOnFreeMemory) {
  EXPECT_EQ(Machine("0::/", 16'000).jobs(), "4\n");
  EXPECT_EQ(Machine("0::/", 1'900).jobs(), "3\n");
  EXPECT_EQ(Machine("0::/", 100).jobs(), "1\n");
}

TEST(BuildJobs, DependOnTheLimitsOfAContainer) {
  const Machine half("0::/", 16'000);
  half.write("sys/fs/cgroup/cpu.max", "50000 100000");
  EXPECT_EQ(half.jobs(), "1\n");

  const Machine nested("0::/user/me", 16'000);
  nested.write("sys/fs/cgroup/user/me/memory.max", "max");
  nested.write("sys/fs/cgroup/user/memory.max", "1300000000");
  nested.write("sys/fs/cgroup/user/cpu.max", "max 100000");
  EXPECT_EQ(nested.jobs(), "2\n");
}

TEST(BuildJobs, DependOnTheLimitsOfAnOldContainer) {
  const Machine machine("4:memory:/docker/1\n3:cpu,cpuacct:/docker/1", 16'000);
  machine.write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
  machine.write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "-1");
  machine.write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000");
  EXPECT_EQ(machine.jobs(), "4\n");

  machine.write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "150000");
  EXPECT_EQ(machine.jobs(), "2\n");

  machine.write("sys/fs/cgroup/memory/memory.limit_in_bytes", "768000000");
  EXPECT_EQ(machine.jobs(), "1\n");
}

}  // namespace
}  // namespace octet::lab
