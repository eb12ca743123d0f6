#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <vector>

#include "checker/linearizability/operation.h"

/// Finds operations that can be removed from a history so that a linearizable one stays
/// linearizable.
namespace octet::checker {

/// Operations that can only be removed together, by their positions.
using Group = std::vector<std::size_t>;

/// Operations that change nothing. Each can be removed.
std::vector<Group> readers(const Operations& operations);

/// Operations that change something: a write, all operations with one value of a queue, or an
/// acquire with its release. Whether they can be removed depends on the others; see the next
/// function.
std::vector<Group> writers(const Operations& operations);

/// Whether no remaining operation has seen an effect of the removed ones.
bool are_unseen(const Operations& removed, const Operations& remaining);

/// The appends that can be removed together with their text in every value. The list is empty
/// unless each value shows which appends made it.
std::vector<Group> erasable(const Operations& operations);

/// Returns the operations without some of these appends. Stores new texts in `texts`.
Operations erased(const Operations& operations, const Group& appends,
                  std::deque<std::string>& texts);

}  // namespace octet::checker
