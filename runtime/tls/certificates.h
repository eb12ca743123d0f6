#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

/// Each cluster uses a private certificate authority (CA), stored in a folder:
///
///     ca.pem    the CA certificate, which every node trusts
///     ca.key    the CA certificate and private key, required only for issuing certificates
///     2.pem     the certificate and private key of node 2
namespace octet::tls {

/// Certificates identify nodes rather than hosts, which allows a node to move.
inline std::string common_name(std::uint32_t id) {
  return "node-" + std::to_string(id);
}

inline std::filesystem::path authority_file(const std::filesystem::path& folder) {
  return folder / "ca.pem";
}

inline std::filesystem::path node_file(const std::filesystem::path& folder, std::uint32_t id) {
  return folder / (std::to_string(id) + ".pem");
}

/// What a user types to call make_certificates().
#ifdef OCTET_LIBRARY
inline const std::string certificates_command = "octet_certificates";
#else
inline const std::string certificates_command = "./lab certificates";
#endif

/// Creates any missing certificates, valid for two years, without modifying existing files. Throws
/// std::runtime_error on failure.
void make_certificates(const std::filesystem::path& folder, const std::vector<std::uint32_t>& ids);

}  // namespace octet::tls
