#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <string>
#include <string_view>

#include "runtime/descriptor.h"

namespace octet::sealed {

/// Shared-memory channel on which the judge and the worker take turns sending one frame each.
///
/// Neither side has to trust the other, because frames are copied before being parsed and the
/// memory cannot be shrunk. By writing garbage, a process merely delays itself.
class Channel {
 public:
  enum class Side : std::uint8_t { judge, worker };

  static constexpr std::size_t max_frame = std::size_t{64} << 20;

  /// Allocates the shared memory and returns a descriptor for both sides to map.
  static Descriptor make();

  Channel(int memory, Side side);
  ~Channel();
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;

  /// Throws std::length_error if the frame is longer than max_frame.
  void send(std::string_view frame);

  /// Waits up to `within` for the peer's next frame and returns whether one arrived.
  bool receive(std::string& frame, std::chrono::milliseconds within);

  /// Waits without a time limit, which saves the kernel from setting a timer for every frame.
  std::string receive();

 private:
  struct Slot;

  bool wait(const timespec* limit);
  std::string_view take_frame();

  void* memory_;
  Slot& out_;
  Slot& in_;
  std::uint32_t received_ = 0;  // frames received so far
};

}  // namespace octet::sealed
