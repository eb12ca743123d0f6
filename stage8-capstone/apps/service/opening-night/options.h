#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "runtime/support/exit_status.h"

namespace octet::service::app::night {

/// The values are the exit statuses of `./lab up 8 --night`.
enum class Outcome : std::uint8_t {
  clean = exit_status::success,
  wrong = exit_status::failure,
  no_result = exit_status::no_result
};

struct NightOptions {
  bool is_from_terminal = false;       // run one night at once, print its verdict and exit
  std::optional<std::uint64_t> seed;   // or a new one for each night
  unsigned seconds = 120;              // during which customers arrive and faults occur
  std::filesystem::path receipts;      // the folder in which to keep them, if any
  std::string command = "./lab up 8";  // starts this service with the same code and options
};

}  // namespace octet::service::app::night
