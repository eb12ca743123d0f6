#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/shared/submission/submission.h"

/// Heuristically parses a solution's classes to add source locations that neither the compiler nor
/// a test can provide. This improves error messages but doesn't affect any verdict.
namespace octet::lab {

/// Locates the first of the solution's classes that a compiler's `message` names. If the next name
/// in the message appears in one of that class's members, returns that member's location instead.
std::optional<std::string> find_named_class(const SolutionFiles& files, std::string_view message);

/// Maps the name of a message, timer or input to the definitions of on() that take it, and "start"
/// to those of start().
std::multimap<std::string, std::string> handler_locations(const SolutionFiles& files);

/// A class that defines on() or start().
struct HandlerClass {
  std::set<std::string> members;
  std::multimap<std::string, std::string> handlers;  // as in handler_locations()
};
std::vector<HandlerClass> handler_classes(const SolutionFiles& files);

/// Maps the unqualified name of every function to the locations of its definitions.
std::multimap<std::string, std::string> function_locations(const SolutionFiles& files);

struct Member {
  std::string location;  // "election/raft.h:27"
  std::string owner;     // "Raft"
  std::string name;      // "votes_"
  bool is_of_plain_struct = false;
};

/// Returns the numbers, pointers, enums and durations that are members of a class, but get no value
/// from their declaration, a constructor or start(). `api` may declare further types of that kind.
std::vector<Member> uninitialized_members(const SolutionFiles& files, const SolutionFiles& api);

/// Returns a diagnostic, keyed by class name, for the first few classes whose serialize() omits
/// members. We exempt members that a constructor computes, assuming them to be configuration.
std::map<std::string, std::string> unlisted_members(const SolutionFiles& files);

}  // namespace octet::lab
