#pragma once

/// Properties that the worlds check for every node. Code should identify a failure by comparing
/// with these constants rather than by parsing the failure message.
namespace octet {

inline constexpr const char* handler_property = "handlers return and do not throw";
inline constexpr const char* rest_property = "the nodes come to rest";
inline constexpr const char* serialize_property = "serialize() lists every field";
inline constexpr const char* delivery_property = "inputs and messages arrive as they were meant";
inline constexpr const char* determinism_property = "the same events have the same effects";
inline constexpr const char* setup_property = "the test is set up properly";

}  // namespace octet
