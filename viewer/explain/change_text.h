#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "runtime/trace/changes.h"
#include "runtime/trace/fields.h"

namespace octet::explain {

struct ChangeStyle {
  std::string path = {};  // changes to this part of the state come first
  trace::Focus focus = {};
  std::size_t room = 0;  // in characters; changes that don't fit are only counted
};

/// Describes changes as in "commit_index_ 22 -> 27, log_[23] to [27] added".
std::string change_text(std::vector<trace::Change> changes, const ChangeStyle& style);

}  // namespace octet::explain
