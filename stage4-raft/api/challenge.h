#pragma once

#include <memory>

#include "runtime/type_erasure/any_node.h"
#include "stage4-raft/api/log.h"

// How an AnyLog holds a server of 4j to 4l without its header. You do not need to read this.
namespace octet::consensus {

/// A server of one of the challenges, as a value.
class Challenge {
 public:
  Challenge(Algorithm algorithm, const Config& config);
  Challenge(const Challenge& other);
  Challenge& operator=(const Challenge& other);

  Algorithm algorithm() const { return algorithm_; }
  AnyNode& node() { return *node_; }
  Status status() const;

  bool operator==(const Challenge& other) const { return node_->equals(*other.node_); }
  template <class Archive>
  void serialize(Archive& archive) {
    const Bytes state = node_->state();
    archive(state);
  }

 private:
  Algorithm algorithm_;
  std::unique_ptr<AnyNode> node_;
};

/// The node of each challenge implements this, because its view() may be slow.
class StatusSource {
 public:
  virtual ~StatusSource() = default;
  virtual Status status() const = 0;
};

/// Throws DecodeError.
Shown show_encoded(Algorithm algorithm, List list, const Bytes& bytes);

/// A message, timer or record of a challenge.
template <List Of>
struct Encoded {
  Algorithm algorithm{};
  Bytes bytes;

  Shown shown() const { return show_encoded(algorithm, Of, bytes); }
  bool operator==(const Encoded&) const = default;
};

}  // namespace octet::consensus
