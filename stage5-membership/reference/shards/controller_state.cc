#include "controller_state.h"

#include "rebalancing/plan.h"

namespace octet::shards {

Envelopes ControllerState::apply(const Message& message) {
  const auto& request = std::get<Request>(message);
  sessions_.handle(request);
  if (sessions_.has_ended(request.id)) return {};

  if (!sessions_.result_of(request.id)) {
    std::visit([this](const auto& command) { change(command); },
               std::get<Change>(request.operation));
    sessions_.remember(request.id, map_);
  }

  return {{{request.id.client}, Reply{request.id, *sessions_.result_of(request.id)}}};
}

void ControllerState::change(const SetGroups& command) {
  map_ = slots::plan(map_, {command.groups.begin(), command.groups.end()});
}

void ControllerState::change(const Move& command) {
  map_.owners.at(slots::number(command.shard)) = command.to;
  map_.epoch = Epoch{static_cast<std::uint64_t>(map_.epoch) + 1};
}

}  // namespace octet::shards
