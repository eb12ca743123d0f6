#include "testing/system/description.h"

#include <utility>

#include "runtime/setup_error.h"

namespace octet::grading {

void SystemDescription::add(NodeArgument id, sim::Factory make) {
  if (!nodes.try_emplace(id, std::move(make)).second)
    throw SetupError("node " + std::to_string(id.id.value) + " is added twice", id.site);
  order.push_back(id);
}

SystemDescription::Node& SystemDescription::at(NodeArgument id) {
  const auto found = nodes.find(id);
  if (found == nodes.end())
    throw SetupError("there is no node " + std::to_string(id.id.value) + " in this system",
                     id.site);
  return found->second;
}

}  // namespace octet::grading
