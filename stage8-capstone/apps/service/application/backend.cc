#include <nlohmann/json.hpp>

#include "runtime/parse.h"
#include "stage8-capstone/apps/service/application/application_server.h"
#include "stage8-capstone/apps/service/application/fields.h"
#include "stage8-capstone/apps/service/application/notes.h"

namespace octet::service::demo {
namespace {

constexpr std::size_t max_text = 10'000;

http::Response error_response(const char* reason, unsigned status) {
  return json_response({{"error", reason}}, status);
}

/// Frontends may show it for a second.
http::Response list_response(const std::vector<Note>& notes) {
  nlohmann::json list = nlohmann::json::array();
  for (const Note& note : notes) list.push_back({{"id", note.id}, {"text", note.text}});
  http::Response response = json_response(list);
  response.headers.emplace_back("Cache-Control", "max-age=1");
  return response;
}

}  // namespace

asio::awaitable<http::Response> Backend::answer(const http::Request& request,
                                                const CallContext& context) {
  const auto [path, query] = split_target(request.target);
  if (path == "/notes" && request.method == "POST") {
    if (request.body.size() > max_text) co_return error_response("the text is too long", 413);
    if (!is_text(request.body)) co_return error_response("the note is no text in UTF-8", 400);
    const std::uint64_t id = co_await writes_.run(context, "add", notes_->add(request.body));
    co_return json_response({{"id", id}});
  }
  if (path == "/notes") {
    NoteFilter filter{.word = form_value(query, "search")};
    if (!is_text(filter.word)) co_return error_response("the word is no text in UTF-8", 400);
    if (const std::string before = form_value(query, "before"); !before.empty()) {
      const std::int64_t id = to_integer<std::int64_t>(before).value_or(0);
      if (id < 1) co_return error_response("before needs the id of a note", 400);
      filter.before = static_cast<std::uint64_t>(id);
    }
    const std::vector<Note> notes = co_await reads_.run(context, "latest", notes_->latest(filter));
    co_return list_response(notes);
  }
  if (path == "/summary") {
    const Summary summary = co_await reads_.run(context, "summarise", notes_->summarise());
    co_return json_response({{"notes", summary.notes},
                             {"mean_length", summary.mean_length},
                             {"max_length", summary.max_length}});
  }
  co_return error_response("there is no such page", 404);
}

Metrics Backend::metrics(const std::string& server) const {
  return {gauge("octet_read_breaker_open", "Whether the database gets no reads now.", server,
                reads_.is_open() ? 1 : 0),
          gauge("octet_write_breaker_open", "Whether the database gets no writes now.", server,
                writes_.is_open() ? 1 : 0)};
}

}  // namespace octet::service::demo
