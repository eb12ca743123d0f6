#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "graders/harness/world/models.h"
#include "runtime/sim/progress.h"
#include "tools/student/play/live.h"

namespace octet::play {

/// The games that a page can ask for.
struct Games {
  std::string title = {};                               // the page's heading
  std::vector<const grading::NamedModel*> models = {};  // the first one is the default
  Opening opening = {};
};

/// Returns the linked models of a part, or throws std::runtime_error if there are none.
std::vector<const grading::NamedModel*> models_of(const std::string& part);

/// Connects a session to a supervisor, which deals with handlers that crash or hang (child.h).
struct Supervision {
  Death death = {};
  sim::Progress* progress = nullptr;
  std::function<void()> before_move = [] {};
};

/// Answers the requests of a live game's page, whether they arrive at ./lab play or at a sandbox
/// that runs inside the browser.
class Session {
 public:
  explicit Session(Games games);

  /// Brings the game into line with `request`, which consists of "MODEL?VERSION", a newline and all
  /// moves. If VERSION is that of our last table, we play only the moves that have changed.
  void play(const std::string& request, const Supervision& supervision = {});

  /// Returns the response to the last request, as JSON. It is either a whole table or a supplement
  /// to the version that the request has named.
  std::string table();

 private:
  void start(const std::string& name, const Supervision& supervision);

  Games games_;
  const grading::NamedModel* named_ = nullptr;
  model_checker::Model model_;
  std::unique_ptr<LiveGame> game_;
  std::string version_;
  bool is_supplement_ = false;
};

}  // namespace octet::play
