#include "runtime/resp/request_reader.h"

#include <hiredis/read.h>

#include <algorithm>
#include <new>
#include <string>
#include <utility>

#include "runtime/resp/words.h"

namespace octet::resp {
namespace {

// Hiredis callbacks for building a request. Returning null rejects an unexpected type.

Request& words_of(const redisReadTask* task) {
  return *static_cast<Request*>(task->privdata);
}

/// `count` is an int or a std::size_t, depending on the version of Hiredis.
template <class Count>
void* begin_request(const redisReadTask* task, Count count) {
  if (task->parent != nullptr || count > static_cast<Count>(RequestReader::max_words)) {
    return nullptr;
  }
  words_of(task).clear();
  return &words_of(task);
}

void* add_word(const redisReadTask* task, char* text, std::size_t size) {
  if (task->parent == nullptr || task->type != REDIS_REPLY_STRING) return nullptr;
  words_of(task).emplace_back(text, size);
  return &words_of(task);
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

RequestReader::RequestReader() : words_(std::make_unique<Request>()) {
  restart({});
}

void RequestReader::feed(std::string_view bytes) {
  if (redisReaderFeed(reader_.get(), bytes.data(), bytes.size()) != REDIS_OK) is_broken_ = true;
}

std::optional<Request> RequestReader::next() {
  if (is_broken_) return std::nullopt;
  if (reader_->ridx == -1) {  // between two requests
    if (reader_->pos == reader_->len) return std::nullopt;
    if (begins_inline_command(reader_->buf[reader_->pos])) return next_inline();
  }

  void* request = nullptr;
  if (redisReaderGetReply(reader_.get(), &request) != REDIS_OK) is_broken_ = true;
  if (request != nullptr) return std::exchange(*words_, {});

  std::size_t so_far = reader_->len - reader_->pos;
  for (const std::string& word : *words_) so_far += word.size();
  if (so_far > max_request) is_broken_ = true;
  return std::nullopt;
}

std::optional<Request> RequestReader::next_inline() {
  const std::string_view rest(reader_->buf + reader_->pos, reader_->len - reader_->pos);
  const std::size_t end = rest.find('\n');
  if (std::min(end, rest.size()) > max_line) {
    is_broken_ = true;
    return std::nullopt;
  }
  if (end == std::string_view::npos) return std::nullopt;

  std::optional<Request> words = parse_inline_command(rest.substr(0, end));
  is_broken_ = !words || words->size() > max_words;
  restart(std::string(rest.substr(end + 1)));
  return is_broken_ ? std::nullopt : words;
}

/// Recreates the parser with the given input, since Hiredis can't skip over an inline command.
void RequestReader::restart(std::string_view bytes) {
  reader_.reset(redisReaderCreateWithFunctions(request_callbacks()));
  if (!reader_) throw std::bad_alloc();
  reader_->privdata = words_.get();
  feed(bytes);
}

void RequestReader::Deleter::operator()(redisReader* reader) const {
  redisReaderFree(reader);
}

}  // namespace octet::resp
