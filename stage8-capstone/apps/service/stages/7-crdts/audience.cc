#include "stage8-capstone/apps/service/stages/7-crdts/audience.h"

#include <fmt/format.h>

#include <asio/co_spawn.hpp>
#include <chrono>
#include <utility>

#include "runtime/codec/bytes.h"
#include "runtime/storage/crc32c.h"
#include "runtime/tcp/spawn.h"
#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {
namespace {

constexpr Clock::duration gossip_interval = std::chrono::milliseconds(500);

}  // namespace

Audience::Audience(asio::io_context& io, GossipSocket& socket, const std::string& program,
                   Peers peers)
    : socket_(socket),
      peers_(std::move(peers)),
      replica_(io, program, "the audience (7a, 7b)",
               {.on_start = [this] { replica_.send(encode(box_office::sections)); },
                .on_packet = std::bind_front(&Audience::on_packet, this),
                .on_end = [this] { sections_.clear(); }}) {
  if (program.empty()) return;

  socket.subscribe(Topic::audience, [this](const Datagram& datagram) {
    CrdtState state;
    if (codec::try_decode(datagram.payload, state)) replica_.send(encode(ToAudience(state)));
  });
  asio::co_spawn(io, request_reports(), tcp::rethrow);
}

/// We store a hash of the name, which a client can make as long as it likes.
void Audience::add_view(const std::string& visitor, std::uint32_t section) {
  const SectionViewed view{.visitor = fmt::format("{:08x}", crc32c(visitor)), .section = section};
  replica_.send(encode(ToAudience(view)));
}

std::optional<SectionAudience> Audience::of(std::uint32_t section) const {
  if (section >= sections_.size()) return std::nullopt;
  return sections_[section];
}

std::optional<SectionAudience> Audience::total() const {
  if (sections_.empty()) return std::nullopt;

  SectionAudience total;
  for (const SectionAudience& section : sections_) {
    total.views += section.views;
    total.watchers += section.watchers;
  }
  return total;
}

std::string Audience::problem() const {
  if (is_too_large_)
    return "a CRDT (7a, 7b) has outgrown a datagram, so the frontends no longer agree";
  return replica_.problem();
}

asio::awaitable<void> Audience::request_reports() {
  for (;;) {
    co_await wait_for(gossip_interval);
    replica_.send(encode(ToAudience(ReportAudience())));
  }
}

void Audience::on_packet(const std::string& packet) {
  FromAudience message;
  if (!codec::try_decode(packet, message)) return;
  if (auto* const report = std::get_if<AudienceReport>(&message)) {
    sections_ = std::move(report->sections);
    return;
  }

  const Datagram datagram{.topic = Topic::audience,
                          .payload = encode(std::get<CrdtState>(message))};
  for (const Contact& peer : peers_()) {
    if (peer.gossip == socket_.own().gossip) continue;
    if (!socket_.send(peer, datagram)) is_too_large_ = true;
  }
}

}  // namespace octet::service::app
