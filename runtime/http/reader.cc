#include "runtime/http/reader.h"

#include <strings.h>

#include <algorithm>
#include <map>

namespace octet::http {
namespace {

Reader& reader_of(parser::State* state) {
  return *static_cast<Reader*>(state->data);
}

/// The parsers remove only leading whitespace from a value (RFC 9112, §5.1).
std::string_view without_trailing_whitespace(std::string_view value) {
  return value.substr(0, value.find_last_not_of(" \t") + 1);
}

}  // namespace

bool is_same(std::string_view one, std::string_view other) {
  return one.size() == other.size() && strncasecmp(one.data(), other.data(), one.size()) == 0;
}

const std::string_view* Head::find(std::string_view name) const {
  const auto found = std::ranges::find_if(
      headers, [&](const Header& header) { return is_same(header.name, name); });
  return found == headers.end() ? nullptr : &found->value;
}

std::string_view connection_line(const Head& request, bool closes) {
  if (closes) return "Connection: close\r\n";
  return request.is_http_1_0 ? "Connection: keep-alive\r\n" : "";
}

std::string_view reason_phrase(unsigned status) {
  static const std::map<unsigned, std::string_view> phrases = {
      {200, "OK"},
      {303, "See Other"},
      {400, "Bad Request"},
      {403, "Forbidden"},
      {404, "Not Found"},
      {405, "Method Not Allowed"},
      {408, "Request Timeout"},
      {409, "Conflict"},
      {413, "Payload Too Large"},
      {415, "Unsupported Media Type"},
      {429, "Too Many Requests"},
      {431, "Request Header Fields Too Large"},
      {500, "Internal Server Error"},
      {501, "Not Implemented"},
      {502, "Bad Gateway"},
      {503, "Service Unavailable"},
      {504, "Gateway Timeout"}};
  return phrases.contains(status) ? phrases.at(status) : "";
}

const parser::Callbacks Reader::settings = [] {
  parser::Callbacks settings = {};
  settings.on_url = on_url;
  settings.on_header_field = on_field;
  settings.on_header_value = on_value;
  settings.on_headers_complete = on_head;
  settings.on_body = on_content;
  settings.on_message_complete = on_complete;
  return settings;
}();

Reader::Reader(Kind kind, std::size_t max_head) : max_head_(max_head) {
  parser::init(parser_, kind == Kind::requests, settings);
  parser_.data = this;
}

std::size_t Reader::feed(std::string_view bytes, std::string* content) {
  if (bytes.empty() || is_broken_ || is_complete_) return 0;
  content_ = content;

  const bool had_head = has_head_;
  if (!had_head) bytes = bytes.substr(0, max_head_ + 1 - head_size_);
  std::size_t taken = parse(bytes);
  if (has_head_ && !had_head && !is_broken_) {
    // Resume after the pause at the end of the head, which completes a message without a body.
    taken += parse(bytes.substr(taken, parser::rest_of_head));
  }

  if (!had_head) head_size_ += taken;
  const bool is_refused = is_head_too_long() || (has_head_ && !had_head && !has_valid_head());
  is_broken_ = is_broken_ || is_refused;
  is_complete_ = is_complete_ && !is_broken_;
  return taken;
}

std::size_t Reader::parse(std::string_view bytes) {
  unchecked_ = bytes.data();
  const auto [taken, failed] = parser::execute(parser_, settings, bytes);
  const char* const end = bytes.data() + taken;
  lines_.add({unchecked_, end}, after_content_);
  after_content_ = after_content_ && unchecked_ == end;
  is_broken_ = failed || !lines_.are_valid();
  return taken;
}

void Reader::end() {
  if (is_complete_) return;
  parser::finish(parser_, settings);
  is_broken_ = is_broken_ || !is_complete_;
}

void Reader::next(bool has_no_body) {
  text_.clear();
  target_end_ = 0;
  ends_.clear();
  head_.method = {};
  head_.headers.clear();  // retains capacity
  head_size_ = 0;
  lines_ = {};
  has_head_ = is_complete_ = after_content_ = false;
  has_no_body_ = has_no_body;
}

/// Accumulates a target, name or value, which the parser can deliver in several pieces.
void Reader::add(std::size_t& end, const char* at, std::size_t size) {
  text_.append(at, size);
  end = text_.size();
}

int Reader::on_url(parser::State* state, const char* at, std::size_t size) {
  Reader& reader = reader_of(state);
  reader.head_.method = parser::method(*state);  // known even if the rest of the head is invalid
  reader.add(reader.target_end_, at, size);
  return 0;
}

int Reader::on_field(parser::State* state, const char* at, std::size_t size) {
  Reader& reader = reader_of(state);
  if (reader.has_head_) return 0;  // ignore trailers
  if (reader.ends_.empty() || reader.ends_.back().value != 0) reader.ends_.emplace_back();
  reader.add(reader.ends_.back().name, at, size);
  return 0;
}

int Reader::on_value(parser::State* state, const char* at, std::size_t size) {
  Reader& reader = reader_of(state);
  if (!reader.has_head_) reader.add(reader.ends_.back().value, at, size);
  return 0;
}

int Reader::on_head(parser::State* state) {
  Reader& reader = reader_of(state);
  reader.finish_head();
  return parser::pause(*state, reader.has_no_body_);
}

int Reader::on_content(parser::State* state, const char* at, std::size_t size) {
  Reader& reader = reader_of(state);
  reader.lines_.add({reader.unchecked_, at}, reader.after_content_);
  reader.unchecked_ = at + size;
  reader.after_content_ = true;
  if (reader.content_ != nullptr) reader.content_->append(at, size);
  return 0;
}

void Reader::finish_head() {
  const std::string_view text = text_;
  head_.target = text.substr(0, target_end_);
  head_.status = parser_.status_code;
  head_.keeps_alive = parser::keeps_alive(parser_);
  head_.is_http_1_0 = parser_.http_minor == 0;

  const unsigned status = parser_.status_code;
  const bool is_response = parser_.type == HTTP_RESPONSE;
  if (is_response && (status < 200 || status == 204 || status == 304)) has_no_body_ = true;
  const bool has_length = parser::has_length(parser_);
  const bool has_end = has_length || (parser_.flags & F_CHUNKED) != 0;
  head_.content_length = has_length ? parser_.content_length : 0;
  head_.ends_with_connection = is_response && !has_no_body_ && !has_end;

  std::size_t begin = target_end_;
  for (const Ends& end : ends_) {
    const std::string_view value = text.substr(end.name, end.value - end.name);
    head_.headers.push_back({.name = text.substr(begin, end.name - begin),
                             .value = without_trailing_whitespace(value)});
    begin = end.value;
  }

  split_absolute_target();
  has_head_ = true;
}

/// A server has to accept the absolute form, and prefer its authority to Host (RFC 9112, §3.2.2).
void Reader::split_absolute_target() {
  constexpr std::string_view separator = "://";
  const std::size_t scheme_size = head_.target.find(separator);
  if (scheme_size == std::string_view::npos) return;
  const std::string_view scheme = head_.target.substr(0, scheme_size);
  if (!is_same(scheme, "http") && !is_same(scheme, "https")) return;

  const std::string_view rest = head_.target.substr(scheme_size + separator.size());
  const std::string_view authority = rest.substr(0, rest.find_first_of("/?"));
  has_invalid_authority_ = authority.empty() || authority.contains('@');
  for (Header& header : head_.headers) {
    if (is_same(header.name, "Host")) header.value = authority;
  }

  origin_form_ = rest.substr(authority.size());
  if (!origin_form_.starts_with('/')) origin_form_.insert(0, 1, '/');
  head_.target = origin_form_;
}

/// Rejects heads that the parser accepts although RFC 9112 does not (§2.3, §3.2, §5.1 and §6.1). We
/// also reject CONNECT, after which the connection would no longer carry HTTP.
bool Reader::has_valid_head() const {
  const auto count = [&](std::string_view name) {
    return std::ranges::count_if(head_.headers,
                                 [&](const Header& header) { return is_same(header.name, name); });
  };
  const bool has_spaces = std::ranges::any_of(head_.headers, [](const Header& header) {
    return header.name.find(' ') != header.name.npos;
  });

  if (parser_.http_major != 1 || has_spaces || has_invalid_authority_) return false;
  if (head_.is_http_1_0 && count("Transfer-Encoding") > 0) return false;
  if (parser_.type == HTTP_RESPONSE) return true;
  const auto hosts = count("Host");
  return parser_.method != HTTP_CONNECT && (hosts == 1 || (hosts == 0 && head_.is_http_1_0));
}

int Reader::on_complete(parser::State* state) {
  reader_of(state).is_complete_ = true;
  return parser::pause(*state, /*skips_body=*/false);
}

}  // namespace octet::http
