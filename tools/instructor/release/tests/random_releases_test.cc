#include <fmt/format.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "runtime/random.h"
#include "tools/instructor/release/leaks.h"
#include "tools/instructor/release/next_release.h"
#include "tools/instructor/release/tests/fixture.h"
#include "tools/shared/console/errors.h"

#include <algorithm>

namespace octet::release {
namespace {

using Ids = std::set<std::string>;

/// What students can see of each part.
struct Visible {
  Ids lessons, tests, solutions;
};

/// Independent model of an instructor's course, based on the guide rather than on our code. Each
/// part has one test and is an assignment of its own.
struct Model {
  struct Part {
    int stage = 0;
    bool is_assigned = false;
    bool is_hidden = false;
    int last_day = 0;   // including extensions
    Ids includes = {};  // parts whose solutions are linked into this one's
  };

  std::map<std::string, Part> parts = {{"1a", {.stage = 1, .is_assigned = true}},
                                       {"2a", {.stage = 2, .is_assigned = true}}};
  int today = 0;
  int through = 0;
  Visible visible;
  Ids hidden;  // as of the last release, including later stages

  Ids with_included(Ids ids) const {
    for (std::size_t round = 0; round < parts.size(); ++round) {
      for (const std::string& id : Ids(ids)) ids.merge(Ids(parts.at(id).includes));
    }
    return ids;
  }

  /// Returns false, and changes nothing, if the release must be refused.
  bool release(int last_stage, const Words& solutions, const Words& unhide) {
    Visible next;
    Ids named;
    for (const auto& [id, part] : parts) {
      const bool is_included = part.is_assigned && part.stage <= last_stage;
      if (is_included) next.lessons.insert(id);
      if (is_included && !part.is_hidden) next.tests.insert(id);
      for (const std::string& word : solutions) {
        if (std::stoi(word) > last_stage) return false;
        if (word == id || (word.size() == 1 && is_included && part.stage <= std::stoi(word)))
          named.insert(id);
      }
    }
    if (last_stage < through || !std::ranges::includes(next.lessons, visible.lessons)) return false;

    next.solutions = with_included(named);
    next.solutions.merge(Ids(visible.solutions));
    if (with_included(next.solutions) != next.solutions) return false;
    for (const std::string& id : next.solutions) {
      const bool is_open = parts.at(id).is_assigned && today <= parts.at(id).last_day;
      if (is_open && !visible.solutions.contains(id)) return false;
    }

    Ids next_hidden;
    for (const auto& [id, part] : parts) {
      const bool is_named = std::ranges::contains(unhide, id);
      if (part.is_assigned && part.is_hidden) {
        if (is_named) return false;
        next_hidden.insert(id);
      } else if (hidden.contains(id)) {
        if (!is_named || (next.lessons.contains(id) && today <= part.last_day)) return false;
      }
    }

    hidden = next_hidden;
    through = last_stage;
    visible = next;
    return true;
  }
};

std::string folder_of(const std::string& id) {
  return "part" + id;
}

std::string stage_name(int number) {
  return number == 1 ? "first" : "second";
}

Stages stages_of(const Model& model) {
  Stages stages = {{.number = 1, .name = stage_name(1), .folder = ""},
                   {.number = 2, .name = stage_name(2), .folder = ""}};
  for (const auto& [id, part] : model.parts) {
    lab::Part declared{.id = id, .folder = folder_of(id), .title = id, .points = 1, .hours = 1};
    for (const std::string& other : part.includes) declared.links.push_back(folder_of(other));
    stages.at(part.stage - 1).parts.push_back(declared);
  }
  return stages;
}

plan::Timestamp noon_of(int day) {
  return plan::Timestamp(std::chrono::days(day) + std::chrono::hours(12));
}

/// Expresses each last day as an extension, so that the common deadline has always passed.
plan::Course course_of(const Model& model) {
  plan::Course course{.hints = false};
  for (const lab::StageFolder& stage : stages_of(model)) {
    for (const lab::Part& declared : stage.parts) {
      const Model::Part& part = model.parts.at(declared.id);
      if (!part.is_assigned) continue;

      plan::Assignment assignment{.name = declared.folder, .stage = stage, .due = noon_of(0)};
      assignment.stage.parts = {declared};
      assignment.extensions["cem"].due = noon_of(part.last_day);
      if (part.is_hidden) assignment.hidden = {declared.id};
      course.assignments.push_back(assignment);
    }
  }
  return course;
}

/// Backend that keeps nothing but the last commit message.
class MessagesOnly {
 public:
  Visible release(const Model& model, const Request& request) {
    message_ = message_of(
        next_release(stages_of(model), contents_of(message_), request, noon_of(model.today)));

    const Contents given = contents_of(message_);
    Visible visible{.lessons = {given.parts.begin(), given.parts.end()},
                    .tests = {given.parts.begin(), given.parts.end()},
                    .solutions = {given.solved_parts.begin(), given.solved_parts.end()}};
    for (const std::string& id : given.hidden_tests) visible.tests.erase(id);
    return visible;
  }

 private:
  std::string message_;
};

/// Backend that commits the parts to a real project, and looks at the released files.
class RealTrees {
 public:
  Visible release(const Model& model, const Request& request) {
    commit_parts(model);
    const lab::Project project = fixture_.project();
    const bool is_first = !has_release(fixture_.course());
    const Contents next = next_release(project.stages(), is_first ? Contents() : fixture_.given(),
                                       request, noon_of(model.today));
    if (is_first) {
      fixture_.release(next);
    } else {
      merge(fixture_.course(), fixture_.draft(next));
    }
    EXPECT_EQ(find_leaks(project, fixture_.course(), "HEAD"), Words());

    Visible visible;
    for (const auto& [id, part] : model.parts) {
      if (fixture_.has(lesson_of(id))) visible.lessons.insert(id);
      if (fixture_.has(test_of(id))) visible.tests.insert(id);
      if (fixture_.has(solution_of(id))) visible.solutions.insert(id);
    }
    return visible;
  }

 private:
  static fs::path stage_of(const std::string& id) {
    return fmt::format("stage{}-{}", id[0], stage_name(std::stoi(id)));
  }
  static fs::path lesson_of(const std::string& id) {
    return stage_of(id) / "lessons" / (id + "-" + folder_of(id)) / "README.md";
  }
  static fs::path test_of(const std::string& id) {
    return "graders" / stage_of(id) / folder_of(id) / "own_test.cc";
  }
  static fs::path solution_of(const std::string& id) {
    return stage_of(id) / "reference" / folder_of(id) / "own.cc";
  }

  void commit_parts(const Model& model) {
    nlohmann::json stages;
    for (const lab::StageFolder& stage : stages_of(model)) {
      nlohmann::json parts;
      Words declared;
      for (const lab::Part& part : stage.parts) {
        parts.push_back({{"id", part.id},
                         {"folder", part.folder},
                         {"title", part.title},
                         {"points", 1},
                         {"hours", 1},
                         {"challenge", false},
                         {"suites", Words()},
                         {"links", part.links}});
        declared.push_back(fmt::format("{} {} Title", part.id, part.folder));
        fixture_.write(lesson_of(part.id), "");
        fixture_.write(test_of(part.id),
                       fmt::format("GRADED_TEST(Part{}, Works, 1, \"\") {{}}\n", part.id));
        fixture_.write(solution_of(part.id), "");
      }

      stages.push_back({{"number", stage.number},
                        {"name", stage.name},
                        {"nodes", false},
                        {"uses", Words()},
                        {"parts", parts}});
      fixture_.declare(stage_of(stage.parts.front().id), declared);
    }

    fixture_.write("build/dev/stages.json", stages.dump());
    fixture_.write("LICENSE", std::to_string(++commits_));  // so that no update is empty
    fixture_.commit();
  }

  ReleaseFixture fixture_;
  int commits_ = 0;
};

/// Applies the same random edits and releases to the model and to a backend.
template <class Backend>
class RandomCourse {
 public:
  explicit RandomCourse(std::uint64_t seed) : random_(seed, "releases") {}

  void play() {
    constexpr int releases = 12;
    for (int i = 0; i < releases && !testing::Test::HasFailure(); ++i) {
      for (int edits = below(4); edits > 0; --edits) edit(static_cast<Edit>(below(edit_count)));
      model_.today += 1 + below(3);
      release();
    }
  }

 private:
  enum class Edit { add, assign, hide, extend, include };
  static constexpr int edit_count = 5;

  int below(std::size_t bound) { return static_cast<int>(random_.below(bound)); }
  std::string any_part() {
    return std::next(model_.parts.begin(), below(model_.parts.size()))->first;
  }

  void edit(Edit kind) {
    const std::string id = any_part();
    Model::Part& part = model_.parts.at(id);
    const std::string other = fmt::format("{}{}", part.stage, static_cast<char>('b' + below(3)));

    switch (kind) {
      case Edit::add:
        model_.parts.emplace(other, Model::Part{.stage = part.stage,
                                                .is_assigned = below(2) == 0,
                                                .last_day = model_.today + below(6)});
        break;
      case Edit::assign:
        // Each stage keeps its first part, and a given part is rarely withdrawn.
        part.is_assigned = id.ends_with('a') || below(8) > 0;
        break;

      case Edit::hide:
        part.is_hidden = !part.is_hidden;
        break;
      case Edit::extend:
        part.last_day = model_.today + below(6);
        break;
      case Edit::include:
        if (model_.parts.contains(other)) part.includes.insert(other);
        break;
    }
  }

  void release() {
    Request request{.through = below(4) == 0 ? 1 + below(2) : std::max(model_.through, 1),
                    .course = course_of(model_)};
    if (below(3) == 0) request.solutions.push_back(std::to_string(1 + below(2)));
    if (below(4) == 0) request.solutions.push_back(any_part());
    for (const std::string& id : model_.hidden) {
      const Model::Part& part = model_.parts.at(id);
      const bool is_still_hidden = part.is_assigned && part.is_hidden;
      if (below(8) < (is_still_hidden ? 1 : 6)) request.unhide.push_back(id);
    }

    const bool is_allowed = model_.release(request.through, request.solutions, request.unhide);
    try {
      const Visible visible = backend_.release(model_, request);
      ASSERT_TRUE(is_allowed) << "on day " << model_.today;
      EXPECT_EQ(visible.lessons, model_.visible.lessons);
      EXPECT_EQ(visible.tests, model_.visible.tests);
      EXPECT_EQ(visible.solutions, model_.visible.solutions);
    } catch (const lab::UsageError& refusal) {
      EXPECT_FALSE(is_allowed) << refusal.what();
    }
  }

  Random random_;
  Model model_;
  Backend backend_;
};

TEST(RandomReleases, AThousandCoursesAgreeWithTheModel) {
  for (std::uint64_t seed = 1; seed <= 1000 && !HasFailure(); ++seed) {
    SCOPED_TRACE(fmt::format("seed {}", seed));
    RandomCourse<MessagesOnly>(seed).play();
  }
}

TEST(RandomReleases, ThreeWithGitAgreeWithTheModel) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    SCOPED_TRACE(fmt::format("seed {}", seed));
    RandomCourse<RealTrees>(seed).play();
  }
}

}  // namespace
}  // namespace octet::release
