#include "graders/harness/sandbox/worker/channel.h"

#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cstring>
#include <stdexcept>

#include "graders/harness/sandbox/shared_memory.h"

namespace octet::sealed {

/// Mailbox for one direction, which holds just the latest frame.
struct alignas(4096) Channel::Slot {
  std::atomic<std::uint32_t> sent;        // frame counter, used as the receiver's futex
  std::atomic<std::uint32_t> has_waiter;  // whether the receiver needs waking
  std::atomic<std::uint64_t> size;
  char frame[max_frame];
};

namespace {

void sleep_while(std::atomic<std::uint32_t>& word, std::uint32_t value, const timespec* limit) {
  syscall(SYS_futex, &word, FUTEX_WAIT, value, limit, nullptr, 0);
}

void wake(std::atomic<std::uint32_t>& word) {
  syscall(SYS_futex, &word, FUTEX_WAKE, 1, nullptr, nullptr, 0);
}

}  // namespace

Descriptor Channel::make() {
  return grading::make_shared_memory("channel", 2 * sizeof(Slot));
}

Channel::Channel(int memory, Side side)
    : memory_(grading::map_shared_memory(memory, 2 * sizeof(Slot))),
      out_(static_cast<Slot*>(memory_)[side == Side::judge ? 0 : 1]),
      in_(static_cast<Slot*>(memory_)[side == Side::judge ? 1 : 0]) {}

Channel::~Channel() {
  munmap(memory_, 2 * sizeof(Slot));
}

void Channel::send(std::string_view frame) {
  if (frame.size() > max_frame) {
    throw std::length_error("a call with more than 64 MiB cannot be sent to the other process");
  }

  std::memcpy(out_.frame, frame.data(), frame.size());
  out_.size = frame.size();
  ++out_.sent;
  if (out_.has_waiter != 0) wake(out_.sent);
}

bool Channel::receive(std::string& frame, std::chrono::milliseconds within) {
  const timespec limit{.tv_sec = within.count() / 1000,
                       .tv_nsec = within.count() % 1000 * 1'000'000};
  if (!wait(&limit)) return false;

  frame = take_frame();
  return true;
}

std::string Channel::receive() {
  while (!wait(nullptr)) {
  }
  return std::string(take_frame());
}

/// Returns whether a frame has arrived. A signal can end the wait early.
bool Channel::wait(const timespec* limit) {
  if (in_.sent != received_) return true;

  in_.has_waiter = 1;
  if (in_.sent == received_) sleep_while(in_.sent, received_, limit);
  in_.has_waiter = 0;
  return in_.sent != received_;
}

/// The peer can still write to the result, so copy it before you read it.
std::string_view Channel::take_frame() {
  received_ = in_.sent;
  return {in_.frame, std::min<std::size_t>(in_.size, max_frame)};
}

}  // namespace octet::sealed
