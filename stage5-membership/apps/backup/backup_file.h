#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <system_error>

#include "runtime/codec/bytes.h"
#include "runtime/read_file.h"
#include "runtime/storage/crc32c.h"
#include "runtime/storage/file_format.h"
#include "stage5-membership/api/raft.h"

/// This demo is outside namespace octet::raft, so that a student's names can't hide the demo's.
namespace octet::backup::demo {

using raft::Index;

/// The contents of the store at one point in the log. Unlike a snapshot, a backup omits the term,
/// members and sessions, which would be meaningless in a new cluster.
struct Backup {
  Index index{};  // `values` reflects the old log up to here
  std::map<std::string, std::string> values = {};
  std::uint64_t cluster = 0;  // random id assigned when restoring a cluster; 0 until then
};

/// Name of the Backup file that holds the initial state in a restored cluster's folder.
constexpr char origin_name[] = "origin";
constexpr char backup_header[] = "octet backup 1\n";
constexpr std::size_t max_backup_bytes = 32U << 20;  // a backup has to fit in one message

/// Serializes a backup as a header, a CRC-32C checksum and the body.
inline Bytes encode_backup(const Backup& backup) {
  const Bytes body = encode(backup);
  return backup_header + encode(crc32c(body)) + body;
}

/// Parses the output of encode_backup(), or throws a DecodeError that refers to the input as
/// `name`. A backup from a newer release causes a DiskError.
inline Backup decode_backup(const Bytes& bytes, const std::string& name) {
  if (FileFormat{"backup", 1}.version_of(bytes, name) == 0) {
    throw DecodeError(name + " is not a backup of this store");
  }

  const std::size_t header_bytes = sizeof(backup_header) - 1 + sizeof(std::uint32_t);
  const Bytes body = bytes.substr(std::min(header_bytes, bytes.size()));
  if (!bytes.starts_with(backup_header + encode(crc32c(body))) || body.empty()) {
    throw DecodeError(name + " is damaged or truncated; use another backup");
  }

  Backup backup;
  decode(body, backup);
  return backup;
}

inline Backup read_backup(const std::filesystem::path& file) {
  if (!std::ifstream(file)) throw std::system_error(errno, std::generic_category(), file);
  if (!is_regular_file(file) || file_size(file) > max_backup_bytes) {
    throw DecodeError(file.string() +
                      " is not a backup of this store, which is a file of at most 32 MiB");
  }
  return decode_backup(read_file(file), file);
}

}  // namespace octet::backup::demo
