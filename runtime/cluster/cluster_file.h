#pragma once

#include <filesystem>
#include <map>

#include "runtime/net/address.h"

namespace octet::cluster {

constexpr int max_nodes = 9;

struct ClusterFile {
  std::map<int, net::Address> addresses;
  std::map<int, int> gateway_ids;  // by node, if its line has one
};

/// Reads the file that all machines of a cluster share. It numbers the nodes from 1:
///
///     1 alice.local:7700
///     2 192.168.1.20:7700   # Bob
///     3 [fd00::3]:7700 200  # its gateway has lost its disk, and has the new id 200
///
/// Throws std::runtime_error, which names the line with the mistake.
ClusterFile read_cluster_file(const std::filesystem::path& file);

/// The usual folder of the cluster's certificates.
inline std::filesystem::path certificates_beside(const std::filesystem::path& file) {
  return file.parent_path() / "certificates";
}

}  // namespace octet::cluster
