#pragma once

#include <string>

namespace octet::service::app {

/// The programs that run the code of earlier stages (../README.md). The service does without a
/// piece whose program is empty.
struct Pieces {
  std::string collector;   // part 1a
  std::string membership;  // part 5b
  std::string books;       // parts 6a and 6b
  std::string audience;    // parts 7a and 7b
};

}  // namespace octet::service::app
