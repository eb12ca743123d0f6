#pragma once

#include <optional>

#include "runtime/model_checker/handler.h"

namespace octet::model_checker {

/// Looks for a reason why a handler's run would make the search prove less than it seems to, unless
/// Model::allows has it.
std::optional<Breakdown> find_mistake(Catalog& catalog, const Host& host, const Event& event,
                                      const Run& run);

}  // namespace octet::model_checker
