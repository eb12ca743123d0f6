#include "graders/harness/net/wire.h"

#include <fmt/format.h>
#include <poll.h>
#include <sched.h>
#include <sys/socket.h>

#include <cerrno>
#include <system_error>

#include "graders/harness/graded_test.h"
#include "graders/harness/kernel/tcp_table.h"
#include "graders/harness/net/bytes.h"
#include "runtime/text/count_of.h"

namespace octet::grading {

std::size_t Wire::write_some(std::string_view bytes) {
  const ssize_t size = ::send(socket_.number(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
  if (size >= 0) {
    sent_ += static_cast<std::uint64_t>(size);
    return static_cast<std::size_t>(size);
  }

  if (errno == EAGAIN || errno == EINTR) return 0;
  if (errno == EPIPE || errno == ECONNRESET) {
    fail_disconnected(ReadResult::reset, fmt::format("{} could not send {}", name_, show(bytes)));
  }
  throw std::system_error(errno, std::generic_category(), "send");
}

void Wire::write_all(std::string_view bytes) {
  Watchdog watchdog(*server_);
  std::size_t sent = 0;
  while (sent < bytes.size()) {
    const std::size_t size = write_some(bytes.substr(sent));
    sent += size;
    if (size > 0) {
      watchdog.progress();
      continue;
    }
    watchdog.wait_or_fail(socket_.number(), POLLOUT,
                          fmt::format("{} wanted to send {} and could send only {}: the server "
                                      "has stopped reading",
                                      name_, count_of(bytes.size(), "byte"), sent));
  }
}

void Wire::send(std::string_view bytes) {
  log_step(fmt::format("{} sends {}", name_, show(bytes)));
  write_all(bytes);
}

std::size_t Wire::send_until_full(std::string_view bytes) {
  Watchdog watchdog(*server_);
  std::optional<Watchdog::Reason> reason;  // result of the last wait
  std::size_t sent = 0;

  while (sent < bytes.size()) {
    const ssize_t size =
        ::send(socket_.number(), bytes.data() + sent, bytes.size() - sent, MSG_NOSIGNAL);
    if (size >= 0) {
      sent += static_cast<std::size_t>(size);
      watchdog.progress();
      reason.reset();
      continue;
    }

    if (errno != EAGAIN && errno != EINTR) break;  // the server disconnected
    if (reason == Watchdog::Reason::idle) break;
    if (reason) server_->give_up(*reason, fmt::format("{} had sent {} bytes", name_, sent));
    reason = watchdog.wait(socket_.number(), POLLOUT);
  }

  sent_ += sent;
  log_step(fmt::format("{} sends as much as it can: {} of {} bytes", name_, sent, bytes.size()));
  return sent;
}

void Wire::send_cut(std::string_view bytes, const std::vector<std::size_t>& cuts) {
  log_step(fmt::format("{} sends {} in {}: {}", name_, count_of(bytes.size(), "byte"),
                       count_of(cuts.size() + 1, "piece"), show(bytes)));

  std::size_t from = 0;
  for (const std::size_t cut : cuts) {
    write_all(bytes.substr(from, cut - from));
    wait_until_read();
    from = cut;
  }
  write_all(bytes.substr(from));
}

void Wire::send_in_pieces(std::string_view bytes, std::size_t size) {
  std::vector<std::size_t> cuts;
  for (std::size_t at = size; at < bytes.size(); at += size) cuts.push_back(at);
  send_cut(bytes, cuts);
}

void Wire::send_and_expect(std::string_view bytes, std::string_view expected,
                           const Violation& otherwise) {
  if (!bytes.empty())
    log_step(fmt::format("{} sends {} and receives meanwhile", name_, show(bytes)));
  Watchdog watchdog(*server_);
  std::size_t sent = 0;
  std::size_t matched = 0;
  while (sent < bytes.size() || matched < expected.size()) {
    const std::size_t pushed = sent < bytes.size() ? write_some(bytes.substr(sent)) : 0;
    sent += pushed;
    const ReadResult input = buffer_.size() < expected.size()
                                 ? read_some(expected.size() - buffer_.size())
                                 : ReadResult::nothing;

    const auto received = std::string_view(buffer_).substr(0, expected.size());
    const std::string_view fresh = received.substr(matched);
    if (!expected.substr(matched).starts_with(fresh)) {
      fail(otherwise + ": " + difference(received, expected.substr(0, received.size())));
    }
    matched = received.size();

    if (pushed > 0 || !fresh.empty()) {
      watchdog.progress();
      continue;
    }

    std::string what =
        fmt::format("{} received only {} of {} bytes", name_, matched, expected.size());
    if (sent < bytes.size()) what += fmt::format(", and has {} left to send", bytes.size() - sent);
    if (input == ReadResult::end || input == ReadResult::reset) fail_disconnected(input, what);
    watchdog.wait_or_fail(socket_.number(), sent < bytes.size() ? POLLIN | POLLOUT : POLLIN, what);
  }
  consume(expected.size());
}

void Wire::wait_until_read() {
  constexpr int spin_count = 50;
  Watchdog watchdog(*server_);
  for (int attempt = 0;; ++attempt) {
    const auto end = find_tcp_socket(server_->port(), port_);
    if (!end || (end->received >= sent_ && end->unread == 0)) return;

    if (attempt < spin_count) {
      sched_yield();
      continue;
    }
    watchdog.wait_or_fail(-1, 0,
                          fmt::format("{} waited for the server to read: {} left unread", name_,
                                      count_of(end->unread, "byte")));
  }
}

std::size_t Wire::unread_by_server() const {
  const auto end = find_tcp_socket(server_->port(), port_);
  return end ? end->unread : 0;
}

std::size_t Wire::written_by_server() const {
  const auto here = find_tcp_socket(port_, server_->port());
  const auto there = find_tcp_socket(server_->port(), port_);
  return received_ + (here ? here->unread : 0) + (there ? there->unacknowledged : 0);
}

}  // namespace octet::grading
