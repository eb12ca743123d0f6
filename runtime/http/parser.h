#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#if __has_include(<llhttp.h>)
#include <llhttp.h>
#else
#include <http_parser.h>
#endif

/// One interface for the two parsers of Node.js: llhttp, and http-parser for systems that lack it,
/// such as Debian 12. Both have the same callbacks and fields.
namespace octet::http::parser {

struct Progress {
  std::size_t taken = 0;  // bytes, up to a pause or an error
  bool failed = false;
};

#if __has_include(<llhttp.h>)

using State = llhttp_t;
using Callbacks = llhttp_settings_t;

/// How many bytes of the head the parser has not taken when it pauses there.
inline constexpr std::size_t rest_of_head = 0;

inline void init(State& state, bool reads_requests, const Callbacks& callbacks) {
  llhttp_init(&state, reads_requests ? HTTP_REQUEST : HTTP_RESPONSE, &callbacks);
  llhttp_set_lenient_keep_alive(&state, 1);  // the caller decides when a connection ends
}

inline Progress execute(State& state, const Callbacks&, std::string_view bytes) {
  const llhttp_errno_t error = llhttp_execute(&state, bytes.data(), bytes.size());
  if (error == HPE_OK) return {bytes.size()};
  const auto taken = static_cast<std::size_t>(llhttp_get_error_pos(&state) - bytes.data());
  llhttp_resume(&state);
  return {taken, error != HPE_PAUSED};
}

/// A callback returns this to end execute().
inline int pause(State& state, bool skips_body) {
  if (skips_body) state.flags |= F_SKIPBODY;
  state.upgrade = 0;  // we speak no other protocol
  return HPE_PAUSED;
}

inline void finish(State& state, const Callbacks&) {
  llhttp_finish(&state);
}
inline bool keeps_alive(const State& state) {
  return llhttp_should_keep_alive(&state) != 0;
}
inline const char* method(const State& state) {
  return llhttp_method_name(static_cast<llhttp_method_t>(state.method));
}
inline bool has_length(const State& state) {
  return (state.flags & F_CONTENT_LENGTH) != 0;
}

#else

using State = http_parser;
using Callbacks = http_parser_settings;

inline constexpr std::size_t rest_of_head = 1;

inline void init(State& state, bool reads_requests, const Callbacks&) {
  http_parser_init(&state, reads_requests ? HTTP_REQUEST : HTTP_RESPONSE);
}

inline Progress execute(State& state, const Callbacks& callbacks, std::string_view bytes) {
  const std::size_t taken = http_parser_execute(&state, &callbacks, bytes.data(), bytes.size());
  if (HTTP_PARSER_ERRNO(&state) == HPE_PAUSED) http_parser_pause(&state, 0);
  return {taken, HTTP_PARSER_ERRNO(&state) != HPE_OK};
}

inline int pause(State& state, bool skips_body) {
  http_parser_pause(&state, 1);
  return skips_body ? 1 : 0;
}

inline void finish(State& state, const Callbacks& callbacks) {
  http_parser_execute(&state, &callbacks, nullptr, 0);
}
inline bool keeps_alive(const State& state) {
  return http_should_keep_alive(&state) != 0;
}
inline const char* method(const State& state) {
  return http_method_str(static_cast<http_method>(state.method));
}
inline bool has_length(const State& state) {
  return state.content_length != UINT64_MAX;
}

#endif

}  // namespace octet::http::parser
