#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/instructor/class/class_run.h"
#include "tools/instructor/class/gradebook/gradebook.h"

namespace octet::classroom {

/// The gradebook together with what it was computed from.
struct Books {
  Records records;
  std::map<std::string, RawScores> scores;
  Gradebook gradebook = {};
  std::vector<std::string> losses = {};            // of hidden tests and of the staff's decisions
  std::vector<std::string> changes = {};           // of final grades
  std::vector<std::filesystem::path> tables = {};  // the files that we have written
};

/// What a run has found out about its assignment.
struct News {
  std::optional<RawScores> scores = {};
  std::optional<Marks> marks = {};  // other students keep theirs
  plan::Names reopened = {};        // whose grades may change without asking
};

/// Shows the books' losses and changes, and a key with which the staff can accept exactly those.
class UnacceptedChanges : public lab::Failure {
 public:
  explicit UnacceptedChanges(const Books& books);
};

/// Computes the gradebook as it would be with the news, without writing anything.
Books read_books(const lab::Project& project, const Job& job, const News& news = {});

enum class Occasion {
  snapshot,  // we only record the course file
  progress,  // we write nothing while a final grade is still being checked
  end        // the staff is about to see the list of the job's assignment, and may then close it
};

/// Saves the news and the course file, publishes the grades, prints those that have changed, and
/// writes the tables. Throws UnacceptedChanges instead, unless the job has their key.
Books update_books(const lab::Project& project, const Job& job, const News& news,
                   Occasion occasion);

/// Prints this assignment's warnings, and why any entry that isn't on its list isn't final.
void print_remarks(const lab::Project& project, const Job& job, const Books& books);

}  // namespace octet::classroom
