#include "runtime/resp/request_reader.h"

#include <hiredis/read.h>

#include <algorithm>
#include <new>
#include <string>
#include <utility>

#include "runtime/parse.h"
#include "runtime/resp/words.h"

namespace octet::resp {
namespace {

constexpr const char* invalid_request = "invalid request";

std::string exceeds(std::size_t limit, const char* unit) {
  return "the request exceeds the limit of " + std::to_string(limit) + " " + unit;
}

// Hiredis callbacks for building a request. Returning null rejects an unexpected type.

RequestReader::Partial& partial_of(const redisReadTask* task) {
  return *static_cast<RequestReader::Partial*>(task->privdata);
}

/// `count` is an int or a std::size_t, depending on the version of Hiredis.
template <class Count>
void* begin_request(const redisReadTask* task, Count count) {
  if (task->parent != nullptr) return nullptr;

  RequestReader::Partial& partial = partial_of(task);
  partial = {.words = {},
             .has_too_many_words = count > static_cast<Count>(RequestReader::max_words)};
  return partial.has_too_many_words ? nullptr : &partial;
}

void* add_word(const redisReadTask* task, char* text, std::size_t size) {
  if (task->parent == nullptr || task->type != REDIS_REPLY_STRING) return nullptr;
  partial_of(task).words.emplace_back(text, size);
  return &partial_of(task);
}

redisReplyObjectFunctions* request_callbacks() {
  static redisReplyObjectFunctions functions = [] {
    redisReplyObjectFunctions all{};
    all.createArray = begin_request;
    all.createString = add_word;
    all.createInteger = [](const redisReadTask*, long long) -> void* { return nullptr; };
    all.createNil = [](const redisReadTask*) -> void* { return nullptr; };
    all.freeObject = [](void*) {};  // the RequestReader owns the words
    return all;
  }();
  return &functions;
}

}  // namespace

RequestReader::RequestReader() : partial_(std::make_unique<Partial>()) {
  restart({});
}

void RequestReader::feed(std::string_view bytes) {
  if (redisReaderFeed(reader_.get(), bytes.data(), bytes.size()) != REDIS_OK) {
    problem_ = invalid_request;
  }
}

std::optional<Request> RequestReader::next() {
  if (is_broken()) return std::nullopt;
  if (reader_->ridx == -1) {  // between two requests
    if (reader_->pos == reader_->len) return std::nullopt;
    if (begins_inline_command(reader_->buf[reader_->pos])) return next_inline();
  }

  void* request = nullptr;
  if (redisReaderGetReply(reader_.get(), &request) != REDIS_OK) {
    problem_ = partial_->has_too_many_words ? exceeds(max_words, "words") : invalid_request;
    return std::nullopt;
  }
  if (request != nullptr) return std::exchange(partial_->words, {});

  if (is_too_large()) problem_ = exceeds(max_request, "bytes");
  return std::nullopt;
}

std::optional<Request> RequestReader::next_inline() {
  const std::string_view rest = unparsed();
  const std::size_t end = rest.find('\n');
  if (std::min(end, rest.size()) > max_line) {
    problem_ = exceeds(max_line, "bytes for an inline command");
    return std::nullopt;
  }
  if (end == std::string_view::npos) return std::nullopt;

  std::optional<Request> words = parse_inline_command(rest.substr(0, end));
  if (!words) problem_ = invalid_request;
  if (words && words->size() > max_words) problem_ = exceeds(max_words, "words");
  restart(std::string(rest.substr(end + 1)));
  return is_broken() ? std::nullopt : words;
}

std::string_view RequestReader::unparsed() const {
  return {reader_->buf + reader_->pos, reader_->len - reader_->pos};
}

/// Whether the incomplete request has exceeded max_request, or has announced that it will.
bool RequestReader::is_too_large() const {
  std::size_t parsed = 0;
  for (const std::string& word : partial_->words) parsed += word.size();

  // Hiredis leaves the length of a word unparsed until all of that word has arrived.
  const std::string_view rest = unparsed();
  const std::size_t announced =
      to_integer<std::size_t>(rest.substr(0, rest.find('\r'))).value_or(0);
  return announced > max_request || parsed + std::max(announced, rest.size()) > max_request;
}

/// Recreates the parser with the given input, since Hiredis can't skip over an inline command.
void RequestReader::restart(std::string_view bytes) {
  reader_.reset(redisReaderCreateWithFunctions(request_callbacks()));
  if (!reader_) throw std::bad_alloc();
  reader_->privdata = partial_.get();
  feed(bytes);
}

void RequestReader::Deleter::operator()(redisReader* reader) const {
  redisReaderFree(reader);
}

}  // namespace octet::resp
