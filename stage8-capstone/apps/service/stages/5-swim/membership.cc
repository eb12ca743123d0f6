#include "stage8-capstone/apps/service/stages/5-swim/membership.h"

#include <algorithm>
#include <array>
#include <utility>

#include "runtime/codec/bytes.h"
#include "runtime/storage/crc32c.h"
#include "stage8-capstone/apps/demo/event_loop.h"

namespace octet::service::app {
namespace {

/// Above this number, we forget the addresses that the member no longer needs.
constexpr std::size_t max_contacts = 256;

/// SWIM doesn't acknowledge a departure, and the news might travel only on pings and acks. In our
/// small group, this is long enough for a member to reach the others directly or through one peer.
constexpr int leave_periods = 5;

NodeId member_id(const net::Address& gossip) {
  constexpr std::uint32_t id_count = 1'000'000'000;
  return 1 + crc32c(to_string(gossip)) % id_count;
}

}  // namespace

Membership::Membership(asio::io_context& io, GossipSocket& socket, const std::string& program,
                       const std::vector<net::Address>& seeds)
    : socket_(socket),
      member_(
          io, socket.is_open() ? program : "", "the membership (5b)",
          {.on_start =
               [this] { member_.send(encode(JoinGroup{member_id(socket_.own().gossip), seeds_})); },
           .on_packet = std::bind_front(&Membership::on_packet, this),
           .on_end = [this] { set_members({}); }}) {
  for (const net::Address& seed : seeds) {
    seeds_.push_back(member_id(seed));
    contacts_[seeds_.back()] = {.name = to_string(seed), .gossip = seed};
  }
  contacts_[member_id(socket.own().gossip)] = socket.own();

  socket.subscribe(Topic::membership, std::bind_front(&Membership::on_datagram, this));
}

std::vector<Contact> Membership::frontends() const {
  std::vector<Contact> members = living_members();
  std::erase_if(members, std::not_fn(&Contact::is_frontend));
  return members;
}

std::map<std::string, std::string> Membership::statuses() const {
  constexpr std::array<const char*, 4> names = {"alive", "suspect", "failed", "left"};

  std::map<std::string, std::string> statuses;
  for (const auto& [id, status] : list_.members) {
    if (!contacts_.contains(id)) continue;
    statuses[contacts_.at(id).name] = names.at(static_cast<std::size_t>(status));
  }
  return statuses;
}

asio::awaitable<void> Membership::leave() {
  if (member_.send(encode(ToMember(LeaveGroup())))) co_await wait_for(leave_periods * swim_period);
}

void Membership::on_datagram(const Datagram& datagram) {
  const std::vector<Contact> before = frontends();
  const NodeId sender = member_id(datagram.sender.gossip);
  for (const Contact& contact : datagram.contacts) {
    contacts_.try_emplace(member_id(contact.gossip), contact);
  }
  contacts_[sender] = datagram.sender;
  if (frontends() != before) on_change();  // we may have known an ID, but not its address

  member_.send(encode(ToMember(SwimMessage{.peer = sender, .bytes = datagram.payload})));
}

void Membership::on_packet(const std::string& packet) {
  FromMember output;
  if (!codec::try_decode(packet, output)) return;
  if (auto* const list = std::get_if<MemberList>(&output)) {
    set_members(std::move(*list));
    return;
  }

  const auto& message = std::get<SwimMessage>(output);
  const auto receiver = contacts_.find(message.peer);
  if (receiver == contacts_.end()) return;
  socket_.send(
      receiver->second,
      {.topic = Topic::membership, .payload = message.bytes, .contacts = living_members()});
}

void Membership::set_members(MemberList list) {
  list_ = std::move(list);

  if (contacts_.size() > max_contacts) {
    std::erase_if(contacts_, [this](const auto& contact) {
      return !list_.members.contains(contact.first) &&
             !std::ranges::contains(seeds_, contact.first);
    });
  }
  on_change();
}

std::vector<Contact> Membership::living_members() const {
  std::vector<Contact> living;
  for (const auto& [id, status] : list_.members) {
    const auto contact = contacts_.find(id);
    const bool is_gone = status == MemberStatus::failed || status == MemberStatus::left;
    if (is_gone || contact == contacts_.end()) continue;
    living.push_back(contact->second);
  }
  return living;
}

}  // namespace octet::service::app
