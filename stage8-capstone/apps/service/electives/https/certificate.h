#pragma once

#include <ctime>
#include <filesystem>

namespace octet::service::app {

/// The service's certificate and private key, stored as two files in one folder. The certificate is
/// self-signed, covers 127.0.0.1 and localhost, and cannot sign other certificates.
struct Certificate {
  std::filesystem::path folder;

  std::filesystem::path file() const { return folder / "certificate.pem"; }
  std::filesystem::path key_file() const { return folder / "key.pem"; }  // mode 0600

  /// Generates a new key and a 90-day certificate, unless the existing files match and will be
  /// valid for the next 24 hours. Throws on failure.
  void ensure_valid(std::time_t now) const;
};

}  // namespace octet::service::app
