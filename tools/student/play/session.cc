#include "tools/student/play/session.h"

#include <algorithm>
#include <iterator>
#include <random>
#include <stdexcept>
#include <utility>

#include "runtime/parse.h"

namespace octet::play {

using grading::NamedModel;

std::vector<const NamedModel*> models_of(const std::string& part) {
  std::vector<const NamedModel*> models;
  std::ranges::copy_if(NamedModel::all(), std::back_inserter(models),
                       [&](const NamedModel* model) { return model->part == part; });
  if (models.empty()) throw std::runtime_error("this part has no model");
  return models;
}

Session::Session(Games games) : games_(std::move(games)) {}

void Session::play(const std::string& request, const Supervision& supervision) {
  const std::string address = request.substr(0, request.find('\n'));
  const std::string name = address.substr(0, address.find('?'));
  is_supplement_ = game_ != nullptr && address == name + "?" + version_;
  if (!is_supplement_) start(name, supervision);

  const std::vector<std::string> moves = split_at_spaces(request.substr(address.size() + 1));
  for (std::size_t next = game_->rewind_to(moves); next < moves.size(); ++next) {
    supervision.before_move();
    if (!game_->play(moves[next])) break;
  }
}

std::string Session::table() {
  nlohmann::json table = game_->table();
  version_ = std::to_string(std::random_device()());
  table.update({{"version", version_},
                {"is_supplement", is_supplement_},
                {"title", games_.title},
                {"model", named_->name},
                {"story", named_->story},
                {"opening", games_.opening.moves}});
  for (const NamedModel* const other : games_.models) table["models"].push_back(other->name);
  return to_text(table);
}

/// We fall back to the first model for an unknown name, so that a counterexample's page still works
/// after the bug is fixed.
void Session::start(const std::string& name, const Supervision& supervision) {
  const auto found = std::ranges::find(games_.models, name, &NamedModel::name);
  named_ = found == games_.models.end() ? games_.models.front() : *found;

  game_.reset();
  model_ = named_->make();
  model_.progress = supervision.progress;
  game_ = std::make_unique<LiveGame>(model_, supervision.death, games_.opening,
                                     input_order_of(named_->name));
}

}  // namespace octet::play
