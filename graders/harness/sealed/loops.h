#pragma once

namespace octet::sealed {

/// The judge of a stage whose solutions work in event loops has one of these. Its tests then find
/// their loops and servers in the worker, and have a network of their own, which the worker shares.
struct UsesLoops {
  UsesLoops();
};

}  // namespace octet::sealed
