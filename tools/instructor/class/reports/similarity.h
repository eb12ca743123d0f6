#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/reports/class_results.h"

namespace octet::classroom {

/// Code shared by two solutions, where an empty name denotes the reference.
struct Match {
  std::string one, other;
  std::string folder = {};  // the folder with the greatest overlap
  double share = 0;         // matching fraction of one author's non-starter code in that folder
  std::string passage = {}, other_passage = {};
};

struct SimilarGroup {
  std::set<std::string> members;
  /// Every match with the reference, plus the strongest matches needed to connect the other
  /// members.
  std::vector<Match> matches = {};
};

struct SimilarCode {
  std::vector<SimilarGroup> groups;
  std::map<std::string, std::string> not_compared;  // by student: what we skipped, and why
  std::vector<std::string> small_parts;             // parts in which only a close copy stands out
};

/// Finds copied code by preprocessing each folder of each solution and searching for it in all
/// other solutions, including the reference. Released code and matches between partners are
/// ignored.
SimilarCode find_similar_code(const Class& all);

}  // namespace octet::classroom
