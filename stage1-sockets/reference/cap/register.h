#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "stage1-sockets/api/cap.h"

namespace octet::sockets {

/// One of two replicas of a register, after Attiya, Bar-Noy and Dolev (1995), with votes (Gifford
/// 1979). A read asks a majority of the votes and returns the newest value. A write first learns
/// the newest version from a majority, and then gives a newer one to a majority. A replica that is
/// a majority by itself does both alone.
///
/// If the replica needs its peer and the peer is silent, the choice decides (CAP, Gilbert and Lynch
/// 2002): with consistency it refuses, with availability it uses its own copy.
///
/// The class sends nothing and waits for nothing. It writes its effects down, and the caller
/// carries them out.
class Register {
 public:
  explicit Register(RegisterConfig config);

  /// A client reads or writes. The answer is among the effects of this call or of a later one.
  void read(RequestId request, RegisterEffects& effects);
  void write(RequestId request, std::string value, RegisterEffects& effects);

  /// A message of the peer has arrived.
  void receive(const PeerMessage& message, RegisterEffects& effects);

  /// The caller has waited long enough for the peer. The replica answers `request` in this call,
  /// unless it has answered it before (rule 1e.5).
  void on_peer_timeout(RequestId request, RegisterEffects& effects);

  /// The partition may be over: sends the peer what this replica holds (anti-entropy).
  void exchange(RegisterEffects& effects);

 private:
  /// A client's request that waits for a message of the peer.
  struct PendingRequest {
    enum class Phase { read, write_query, update_ack };
    Phase phase = Phase::read;
    Versioned write = {};  // it has a version once it is offered
  };

  void on(const Query& message, RegisterEffects& effects);
  void on(const QueryReply& message, RegisterEffects& effects);
  void on(const Update& message, RegisterEffects& effects);
  void on(const UpdateAck& message, RegisterEffects& effects);

  bool is_majority_alone() const;
  void adopt_if_newer(const Versioned& other);
  Version next_version();

  RegisterConfig config_;
  Versioned stored_;
  std::uint64_t last_counter_ = 0;  // the highest one that this replica gave to a write
  std::map<RequestId, PendingRequest> pending_;
};

}  // namespace octet::sockets
