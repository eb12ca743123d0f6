#pragma once

#include <stdexcept>

namespace octet {

/// Stored data can't be used, with a message intended for the user.
struct DiskError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Indicates that acknowledged records are corrupt or missing, which requires manual recovery.
struct LostRecords : DiskError {
  using DiskError::DiskError;
};

}  // namespace octet
