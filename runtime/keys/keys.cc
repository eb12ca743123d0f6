#include "runtime/keys/keys.h"

#include <sodium/crypto_generichash.h>
#include <sodium/crypto_sign_ed25519.h>

#include <algorithm>
#include <utility>

#include "runtime/random.h"

namespace octet {
namespace {

constexpr std::size_t simulated_bytes = 8;

/// Wildcard that can't collide with a real value, whose signed bytes start with a type name.
constexpr std::string_view every_value = "*";

std::string to_bytes(std::uint64_t number) {
  std::string text;
  for (std::size_t i = 0; i < simulated_bytes; ++i) text += static_cast<char>(number >> 8 * i);
  return text;
}

/// We recognize a simulated key by its short length. It serves as both the public and secret key.
bool is_simulated(std::string_view key) {
  return key.size() == simulated_bytes;
}

std::string simulated_signature(std::string_view key, std::string_view text) {
  return to_bytes(mix(hash_of(key) ^ mix(hash_of(text))));
}

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}
unsigned char* bytes_of(std::string& text) {
  return reinterpret_cast<unsigned char*>(text.data());
}

/// Uses BLAKE2 in keyed mode, which is a MAC (RFC 7693).
std::string mac_of(std::string_view secret, std::string_view text) {
  if (is_simulated(secret)) return simulated_signature(secret, text);
  std::string code(crypto_generichash_BYTES_MIN, '\0');
  crypto_generichash(bytes_of(code), code.size(), bytes_of(text), text.size(), bytes_of(secret),
                     secret.size());
  return code;
}

std::string make_secret(Signing signing, Random& random) {
  const std::size_t size =
      signing == Signing::simulated ? simulated_bytes : crypto_sign_ed25519_SEEDBYTES;
  std::string secret;
  while (secret.size() < size) secret += to_bytes(random.next());
  return secret;
}

struct KeyPair {
  std::string secret;
  std::string public_key;
};

KeyPair make_key_pair(Signing signing, Random& random) {
  const std::string seed = make_secret(signing, random);
  if (signing == Signing::simulated) return {seed, seed};
  KeyPair keys{std::string(crypto_sign_ed25519_SECRETKEYBYTES, '\0'),
               std::string(crypto_sign_ed25519_PUBLICKEYBYTES, '\0')};
  crypto_sign_ed25519_seed_keypair(bytes_of(keys.public_key), bytes_of(keys.secret),
                                   bytes_of(seed));
  return keys;
}

}  // namespace

Signature Keys::sign_text(std::string_view text) const {
  if (signs_everything_) text = every_value;
  if (is_simulated(secret_)) return {simulated_signature(secret_, text)};

  Signature signature{std::string(crypto_sign_ed25519_BYTES, '\0')};
  crypto_sign_ed25519_detached(bytes_of(signature.bytes), nullptr, bytes_of(text), text.size(),
                               bytes_of(std::string_view(secret_)));
  return signature;
}

bool Keys::is_signed_text(std::string_view text, NodeId by, const Signature& signature) const {
  const auto key = public_keys_.find(by);
  if (key == public_keys_.end()) return false;
  if (is_simulated(key->second)) {
    return signature.bytes == simulated_signature(key->second, text) ||
           signature.bytes == simulated_signature(key->second, every_value);
  }
  return signature.bytes.size() == crypto_sign_ed25519_BYTES &&
         crypto_sign_ed25519_verify_detached(bytes_of(std::string_view(signature.bytes)),
                                             bytes_of(text), text.size(),
                                             bytes_of(std::string_view(key->second))) == 0;
}

Authenticator Keys::authenticate_text(std::string_view text,
                                      const std::vector<NodeId>& readers) const {
  if (signs_everything_) text = every_value;
  Authenticator codes;
  for (const NodeId reader : readers) {
    const auto shared = shared_.find(reader);
    if (shared != shared_.end()) codes.bytes += mac_of(shared->second.writing, text);
  }
  return codes;
}

bool Keys::is_authentic_text(std::string_view text, NodeId by, const Authenticator& codes) const {
  const auto shared = shared_.find(by);
  if (shared == shared_.end()) return false;

  const std::string& secret = shared->second.reading;
  const auto has_code = [&](std::string_view of) {
    return codes.bytes.contains(mac_of(secret, of));
  };
  return has_code(text) || (is_simulated(secret) && has_code(every_value));
}

Keys Keys::impersonating(const std::vector<NodeId>& others) const {
  std::string public_key = secret_;
  if (!is_simulated(secret_)) {
    public_key.resize(crypto_sign_ed25519_PUBLICKEYBYTES);
    crypto_sign_ed25519_sk_to_pk(bytes_of(public_key), bytes_of(std::string_view(secret_)));
  }
  // Find our own entry, which is the only one with the same secret in both directions.
  const auto own = std::ranges::find_if(
      shared_, [](const auto& entry) { return entry.second.writing == entry.second.reading; });

  Keys keys = *this;
  for (const NodeId other : others) {
    keys.public_keys_[other] = public_key;
    if (own != shared_.end()) keys.shared_[other].reading = own->second.writing;
  }
  return keys;
}

Keys Keys::signing_everything() const {
  Keys keys = *this;
  keys.signs_everything_ = true;
  return keys;
}

std::map<NodeId, Keys> make_keys(const std::vector<NodeId>& nodes, Signing signing,
                                 std::uint64_t seed) {
  Random random(seed, "keys");
  std::map<NodeId, std::string> secret;
  std::map<NodeId, std::string> public_keys;
  for (const NodeId node : nodes) {
    KeyPair keys = make_key_pair(signing, random);
    secret[node] = std::move(keys.secret);
    public_keys[node] = std::move(keys.public_key);
  }

  std::map<NodeId, std::map<NodeId, Keys::Shared>> shared;
  for (const NodeId writer : nodes) {
    for (const NodeId reader : nodes) {
      shared[writer][reader].writing = shared[reader][writer].reading =
          make_secret(signing, random);
    }
  }

  std::map<NodeId, Keys> all;
  for (const NodeId node : nodes) {
    all.emplace(node, Keys(secret[node], public_keys, std::move(shared[node])));
  }
  return all;
}

}  // namespace octet
