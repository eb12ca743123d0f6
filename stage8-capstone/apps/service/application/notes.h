#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "runtime/http/client.h"
#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/application/call_context.h"
#include "stage8-capstone/apps/service/application/database_guard.h"
#include "stage8-capstone/apps/service/application/note_repository.h"
#include "stage8-capstone/apps/service/application/response_cache.h"
#include "stage8-capstone/apps/service/application/visitors.h"
#include "stage8-capstone/apps/service/observing/metrics.h"

/// The application that the balancers serve: a notebook. An ApplicationServer runs each of these.
namespace octet::service::demo {

/// A backend keeps the notes in the database and speaks JSON:
///
///     GET /notes              the latest 20 notes: [{"id": 7, "text": "..."}, ...]
///     GET /notes?search=milk  those that contain the word
///     GET /notes?before=7     those with smaller ids, for the next page of a list or a search
///     POST /notes             stores the body as a new note: {"id": 8}
///     GET /summary            {"notes": 8, "mean_length": 21.5, "max_length": 80}
class Backend {
 public:
  explicit Backend(std::unique_ptr<NoteRepository> notes) : notes_(std::move(notes)) {}

  asio::awaitable<http::Response> answer(const http::Request& request, const CallContext& context);

  /// Which of its circuit breakers are open.
  Metrics metrics(const std::string& server) const;

 private:
  std::unique_ptr<NoteRepository> notes_;
  DatabaseGuard reads_;  // a database that refuses to write may still answer them
  DatabaseGuard writes_;
};

/// A frontend makes pages for browsers. It asks the backends for the notes, through their balancer,
/// and passes requests of programs on:
///
///     GET /                   the page; may be two seconds old (shared_notes.h)
///     GET /?search=milk       with the notes that contain the word; begins a session (visitors.h)
///     GET /?before=7          with older notes
///     POST /                  adds the note of the page's form
///     /notes, /summary        as at a backend
class Frontend {
 public:
  /// Accepts `max_rate` requests per second from each client, and as many at once (part 8f). 0: any
  /// number. Pages link to their traces at `dashboard_url`, unless it is empty.
  Frontend(asio::io_context& io, const net::Address& backends, const Caches& caches,
           std::uint32_t max_rate, std::string dashboard_url = {});

  asio::awaitable<http::Response> answer(const http::Request& request, const CallContext& context);

  /// A frontend has only those that all servers have.
  static Metrics metrics(const std::string&) { return {}; }

 private:
  bool admits(const http::Request& request);
  asio::awaitable<http::Response> show_page(const http::Request& request,
                                            const CallContext& context);
  asio::awaitable<http::Response> add_note(const http::Request& request,
                                           const CallContext& context);
  asio::awaitable<http::Response> call_backend(const http::Request& request,
                                               const CallContext& context);

  net::Address balancer_;
  std::string dashboard_url_;
  http::Client backends_;
  const Caches& caches_;
  ResponseCache local_cache_;
  Visitors visitors_;
  std::unique_ptr<AnyRateLimiter> limiter_;  // nothing without a limit
};

}  // namespace octet::service::demo
