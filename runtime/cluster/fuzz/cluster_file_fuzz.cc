// Checks that any input is either rejected or parsed into nodes that are numbered from 1.
#include <stdexcept>

#include "runtime/cluster/cluster_file.h"
#include "runtime/support/fuzz.h"

extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  octet::cluster::ClusterFile cluster;
  try {
    cluster = octet::cluster::parse_cluster_file({data, size}, "file");
  } catch (const std::runtime_error&) {
    return 0;
  }

  int expected = 0;
  for (const auto& [id, address] : cluster.addresses) {
    octet::fuzz::require(id == ++expected, "the nodes' numbers have a gap");
  }
  return 0;
}
