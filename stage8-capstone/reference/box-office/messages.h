#pragma once

#include <cstdint>
#include <variant>

#include "stage8-capstone/api/box_office.h"

namespace octet::box_office {

struct Forward {
  Request request;
  Duration time_left = {};  // until the user gives up; relative, to tolerate clock skew
};

struct Reply {
  Response response;
};

/// Lets a gateway find out whether a server is back, without risking a user's request.
struct Ping {};
struct Pong {};

using Message = std::variant<Forward, Reply, Ping, Pong>;

}  // namespace octet::box_office
