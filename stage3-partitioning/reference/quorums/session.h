#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "versions.h"

namespace octet::store {

/// What an application has seen, over all keys: everything that it has read or written, and
/// everything that this depended on. Its later reads have to show at least that (Terry et al. 1994;
/// Lloyd et al. 2011, §3.2).
///
/// Each version that is written at the causal level carries the whole session of its writer. So a
/// reader gets all dependencies at once, and need not follow a chain of versions, some of which may
/// have been replaced.
struct Session {
  std::map<std::string, VersionVector> seen;

  /// Whether a read in this session may show this copy of the key.
  bool allows(const std::string& key, const Siblings& copy) const;

  /// They have been shown this.
  void observe(const std::string& key, const Siblings& copy);

  /// Their write has this name; it replaced what the context had seen.
  void write(const std::string& key, const VersionVector& context, const Dot& dot);

  bool operator==(const Session&) const = default;
};

/// Sessions travel as text that only this store reads. session_of() returns nothing if the text is
/// no session.
std::string to_string(const Session& session);
std::optional<Session> session_of(std::string_view text);

/// The same for contexts.
std::string to_string(const VersionVector& context);
std::optional<VersionVector> context_of(std::string_view text);

}  // namespace octet::store
