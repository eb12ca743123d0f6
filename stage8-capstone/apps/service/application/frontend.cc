#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>

#include "runtime/untrusted_text.h"
#include "stage8-capstone/apps/service/application/application_server.h"
#include "stage8-capstone/apps/service/application/fields.h"
#include "stage8-capstone/apps/service/application/notes.h"
#include "stage8-capstone/apps/service/application/shared_notes.h"
#include "stage8-capstone/apps/service/parts.h"

namespace octet::service::demo {
namespace {

constexpr std::string_view page = R"(<!doctype html>
<meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Notes</title><link rel="icon" href="data:,">
<style>
  body {{ font: 16px/1.5 system-ui, sans-serif; max-width: 40rem; margin: 2rem auto; padding: 0 1rem; }}
  form {{ display: flex; gap: .5rem; margin: .5rem 0; }} input {{ flex: 1; padding: .5rem; font: inherit; }}
  button {{ font: inherit; padding: .5rem 1rem; }}
  li {{ padding: .3rem 0; border-bottom: 1px solid #ddd; }} ol {{ padding-left: 0; list-style: none; }}
  li small, footer {{ color: #666; font-size: .85rem; }}
</style>
<h1>Notes</h1>
<form method="post" action="/"><input name="text" autofocus required maxlength="1000" aria-label="A new note">
<button>Add</button></form>
<form action="/"><input name="search" type="search" value="{}" aria-label="A word"><button>Search</button></form>
<ol>{}</ol>{}
<p>{}</p>
<footer>This page came through {}. {}</footer>
)";

std::string searches_of(const Visitor& visitor) {
  if (visitor.is_cache_unavailable) {
    return "Your last searches are missing: " + visitor.cache + " does not answer.";
  }
  if (visitor.searches.empty()) return "";
  return xml_escaped(fmt::format("Your last searches, kept in {}: {}", visitor.cache,
                                 fmt::join(visitor.searches, ", ")));
}

/// A full page may not be the last one.
std::string link_to_older(const nlohmann::json& notes, const std::string& word) {
  if (notes.size() < page_size) return "";
  return fmt::format(R"(<a href="/?search={}&amp;before={}">Older notes</a>)", url_encode(word),
                     notes.back()["id"].get<std::uint64_t>());
}

/// The page with the notes that a backend has listed.
http::Response page_of(const http::Response& answer, const std::string& word,
                       const Visitor& visitor, const CallContext& context,
                       const std::string& dashboard_url) {
  const nlohmann::json notes = nlohmann::json::parse(answer.body);
  std::string items;
  for (const nlohmann::json& note : notes) {
    items +=
        fmt::format("<li>{} <small>{}</small></li>", xml_escaped(note["text"].get<std::string>()),
                    note["id"].get<std::uint64_t>());
  }
  const std::string servers = context.span.server + ", " + passed_header(answer);
  const std::string& trace = context.span.span.trace_id;
  const std::string link =
      trace.empty() || dashboard_url.empty()
          ? ""
          : fmt::format(R"(<a href="{}/trace/{}">Its way</a>)", dashboard_url, trace);
  return {
      .headers = {{"Content-Type", "text/html; charset=utf-8"}, {"Passed", passed_header(answer)}},
      .body = fmt::format(fmt::runtime(page), xml_escaped(word), items, link_to_older(notes, word),
                          searches_of(visitor), servers, link)};
}

/// The response of a backend, without the headers that concern only its connection.
http::Response forwarded(const std::optional<http::Response>& answer) {
  if (!answer) return json_response({{"error", "no backend has answered in time"}}, 504);
  http::Response response{.status = answer->status, .body = answer->body};
  for (const char* const name : {"Content-Type", "Cache-Control", "Passed"}) {
    if (const auto value = find_header(answer->headers, name)) {
      response.headers.emplace_back(name, *value);
    }
  }
  return response;
}

http::Response too_many_requests() {
  return {.status = 429, .headers = {{"Retry-After", "1"}}};
}

}  // namespace

Frontend::Frontend(asio::io_context& io, const net::Address& backends, const Caches& caches,
                   std::uint32_t max_rate, std::string dashboard_url)
    : balancer_(backends),
      dashboard_url_(std::move(dashboard_url)),
      backends_(io, backends),
      caches_(caches),
      local_cache_(io),
      visitors_(caches) {
  if (max_rate == 0 || !limiter_part.is_written()) return;
  limiter_ = make_rate_limiter({.burst = max_rate, .per_second = max_rate});
}

/// The balancer says who the client is: for a frontend, all connections come from the balancer.
bool Frontend::admits(const http::Request& request) {
  if (!limiter_) return true;
  const std::string client = find_header(request.headers, "X-Forwarded-For").value_or("");
  return limiter_->admits(client, Clock::now());
}

asio::awaitable<http::Response> Frontend::answer(const http::Request& request,
                                                 const CallContext& context) {
  if (!admits(request)) co_return too_many_requests();
  if (split_target(request.target).first != "/") co_return co_await call_backend(request, context);
  if (request.method == "POST") co_return co_await add_note(request, context);
  co_return co_await show_page(request, context);
}

/// Only the page without a query is equal for everybody.
asio::awaitable<http::Response> Frontend::show_page(const http::Request& request,
                                                    const CallContext& context) {
  const std::string_view query = split_target(request.target).second;
  const std::string word = form_value(query, "search");
  http::Request outgoing{.target = "/notes"};
  if (!query.empty()) outgoing.target += fmt::format("?{}", query);
  const ResponseCache::Fetcher fetcher = [&] { return call_backend(outgoing, context); };
  const ResponseCache::Fetcher shared_fetcher = [&] {
    return shared_notes(caches_, context, fetcher);
  };
  http::Response answer;
  if (query.empty()) {
    answer = co_await local_cache_.get(outgoing.target, context.deadline, shared_fetcher);
  } else {
    answer = co_await fetcher();
  }
  if (answer.status != 200) co_return answer;
  const Visitor visitor = co_await visitors_.visit(request, word, context);
  http::Response response = page_of(answer, word, visitor, context, dashboard_url_);
  if (!visitor.set_cookie.empty()) response.headers.emplace_back("Set-Cookie", visitor.set_cookie);
  co_return response;
}

/// Leads the browser to a page that no cache has. Otherwise another frontend could show the notes
/// of a second ago, without the new one.
asio::awaitable<http::Response> Frontend::add_note(const http::Request& request,
                                                   const CallContext& context) {
  const http::Request outgoing{
      .method = "POST", .target = "/notes", .body = form_value(request.body, "text")};
  http::Response response = co_await call_backend(outgoing, context);
  if (response.status != 200) co_return response;
  const auto id = nlohmann::json::parse(response.body).at("id").get<std::uint64_t>();
  response.status = 303;
  response.headers.emplace_back("Location", fmt::format("/?added={}", id));
  co_return response;
}

asio::awaitable<http::Response> Frontend::call_backend(const http::Request& request,
                                                       const CallContext& context) {
  const SpanRecord span = context.begin_span("ask a backend", to_string(balancer_));
  http::Request outgoing{.method = request.method, .target = request.target, .body = request.body};
  std::optional<http::Response> answer;
  if (context.inject_headers(outgoing, span)) {
    answer = co_await backends_.ask(outgoing, context.deadline - Clock::now());
  }
  context.tracer.finish(span, !answer || answer->status >= 400);
  if (request.method != "GET") {
    co_await invalidate_shared_notes(caches_, context);  // first, because it fills the own cache
    local_cache_.invalidate("/notes");
  }
  co_return forwarded(answer);
}

}  // namespace octet::service::demo
