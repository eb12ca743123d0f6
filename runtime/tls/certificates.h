#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

/// Each cluster has a certificate authority of its own, in a folder:
///
///     ca.pem    the authority's certificate, which every node trusts
///     ca.key    the same with its key; only needed to make more certificates
///     2.pem     the certificate and the key of node 2
namespace octet::tls {

/// A certificate names a node and no host, so the node can move.
inline std::string common_name(std::uint32_t id) {
  return "node-" + std::to_string(id);
}

inline std::filesystem::path authority_file(const std::filesystem::path& folder) {
  return folder / "ca.pem";
}

inline std::filesystem::path node_file(const std::filesystem::path& folder, std::uint32_t id) {
  return folder / (std::to_string(id) + ".pem");
}

/// Makes the files that the folder lacks, and changes no other. They are valid for two years.
/// Throws std::runtime_error if it cannot.
void make_certificates(const std::filesystem::path& folder, const std::vector<std::uint32_t>& ids);

}  // namespace octet::tls
