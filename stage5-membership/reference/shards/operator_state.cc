#include "operator_state.h"

#include "rebalancing/plan.h"

namespace octet::shards {

Letters OperatorState::apply(const Message& message) {
  const auto& request = std::get<Request>(message);
  sessions_.hear(request);
  if (sessions_.has_ended(request.id)) return {};
  if (!sessions_.result_of(request.id)) {
    std::visit([this](const auto& wish) { change(wish); }, std::get<Change>(request.operation));
    sessions_.remember(request.id, map_);
  }
  return {{{request.id.client}, Reply{request.id, *sessions_.result_of(request.id)}}};
}

void OperatorState::change(const SetGroups& wish) {
  map_ = slots::plan(map_, {wish.groups.begin(), wish.groups.end()});
}

void OperatorState::change(const Move& wish) {
  map_.owners.at(slots::number(wish.shard)) = wish.to;
  map_.epoch = Epoch{static_cast<std::uint64_t>(map_.epoch) + 1};
}

}  // namespace octet::shards
