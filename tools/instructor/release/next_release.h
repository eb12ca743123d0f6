#pragma once

#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "tools/instructor/release/syllabus.h"

/// Decides what a release contains. It gives students a solution only if they already have it, or
/// if this very command names it or a solution that includes it. Likewise, whatever one release has
/// recorded as hidden stays hidden until a command names it.
namespace octet::release {

/// What the instructor has asked for.
struct Request {
  int through = 0;                          // 0 keeps the stages of the last release
  std::vector<std::string> solutions = {};  // stages and parts
  std::vector<std::string> hide = {};       // only without a course file
  std::vector<std::string> leave_out = {};  // likewise
  std::optional<plan::Course> course = {};
  bool is_early = false;                 // release secrets even of assignments that are still open
  std::vector<std::string> unhide = {};  // hidden tests as they were written, or "hints"
  std::vector<plan::Course> accepted =
      {};  // earlier versions of `course`, whose deadlines hold too
};

/// Returns the itemized() contents of the release that follows `last`, which is either itemized or
/// empty. Throws UsageError if that release would take a part away, reveal a secret that wasn't
/// named, or reveal one of an assignment that is still open at `now`.
Contents next_release(const Stages& all, const Contents& last, const Request& request,
                      plan::Timestamp now);

/// Checks that students can't hand in any of `parts` at `now`, and otherwise explains why they can.
std::expected<void, std::string> check_closed(const Request& request,
                                              const std::vector<std::string>& parts,
                                              plan::Timestamp now);

}  // namespace octet::release
