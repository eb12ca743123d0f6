#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/codec/names.h"
#include "runtime/node.h"

/// Signatures. A node can show a signed message to others, and they know who has written it.
namespace octet {

struct Signature {
  std::string bytes = {};
  bool operator==(const Signature&) const = default;
};

/// A message authentication code (MAC) for each of some readers (Castro and Liskov 1999, §5.2). It
/// is a hundred times as fast as a signature, but proves less: a reader can check only its own
/// code, and a Byzantine node can make one code right and another one wrong.
struct Authenticator {
  std::string bytes = {};
  bool operator==(const Authenticator&) const = default;
};

/// What a node needs to sign messages and to check the signatures of all nodes: its own secret key
/// and everybody's public keys. For authenticators, it shares secrets with each node. Made by
/// make_keys().
class Keys {
 public:
  /// The secrets for the codes that this node writes for another one, and reads from it.
  struct Shared {
    std::string writing;
    std::string reading;
    bool operator==(const Shared&) const = default;
  };

  Keys() = default;
  Keys(std::string secret, std::map<NodeId, std::string> public_keys,
       std::map<NodeId, Shared> shared)
      : secret_(std::move(secret)),
        public_keys_(std::move(public_keys)),
        shared_(std::move(shared)) {}

  /// Signs any struct that could be a message. The signature covers its type and all its fields.
  template <class Value>
  Signature sign(const Value& value) const {
    return sign_text(signed_bytes(value));
  }

  /// Whether node `by` has signed an equal value. False for a node that is not known.
  template <class Value>
  bool is_signed(const Value& value, NodeId by, const Signature& signature) const {
    return is_signed_text(signed_bytes(value), by, signature);
  }

  /// Shows each of these readers that this node has written the value. Unknown readers get no code.
  template <class Value>
  Authenticator authenticate(const Value& value, const std::vector<NodeId>& readers) const {
    return authenticate_text(signed_bytes(value), readers);
  }

  /// Whether node `by` has authenticated an equal value for this node.
  template <class Value>
  bool is_authentic(const Value& value, NodeId by, const Authenticator& authenticator) const {
    return is_authentic_text(signed_bytes(value), by, authenticator);
  }

  /// The keys of a Byzantine node, for tests: a node with them takes its own signatures and
  /// authenticators for those of these nodes, too. Nobody else does.
  Keys impersonating(const std::vector<NodeId>& others) const;

  /// Simulated keys of a Byzantine node, whose signatures and authenticators fit every value. So a
  /// test can change this node's messages, and need not know what it would have to sign again.
  Keys signing_everything() const;

  bool operator==(const Keys&) const = default;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(secret_, public_keys_, shared_, signs_everything_);
  }

 private:
  template <class Value>
  static std::string signed_bytes(const Value& value) {
    return std::string(codec::type_name<Value>()) + ' ' + encode(value);
  }
  Signature sign_text(std::string_view text) const;
  bool is_signed_text(std::string_view text, NodeId by, const Signature& signature) const;
  Authenticator authenticate_text(std::string_view text, const std::vector<NodeId>& readers) const;
  bool is_authentic_text(std::string_view text, NodeId by, const Authenticator& codes) const;

  std::string secret_;
  std::map<NodeId, std::string> public_keys_;
  std::map<NodeId, Shared> shared_;
  bool signs_everything_ = false;
};

enum class Signing : std::uint8_t {
  ed25519,    // of libsodium: about 25 us to sign, and 70 us to check a signature
  simulated,  // about 1 us; only as safe as nodes are honest about their keys
};

/// Makes the keys of all nodes. The same seed gives the same keys.
std::map<NodeId, Keys> make_keys(const std::vector<NodeId>& nodes, Signing signing,
                                 std::uint64_t seed);

}  // namespace octet
