#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/instructor/release/git.h"
#include "tools/instructor/release/syllabus.h"

/// Students write their solutions in the starter, and so does an instructor who tries the labs. No
/// scan could recognize her code, so we treat a folder as public only while it matches its digest.
namespace octet::release {

struct ChangedStarter {
  std::filesystem::path folder;  // "stage2-clocks-rpc/starter/clocks"
  std::string selection;         // what to pass to ./lab test digests, such as "2a"
  bool has_digest = false;       // false for a folder that is new, or older than its digest
};

/// Returns the folders of starter/ and my-tests/ that don't match the digests in the same commit.
std::vector<ChangedStarter> changed_starters(const Git& git, const std::string& commit,
                                             const Stages& stages);

/// Throws Failure if the last commit has changed_starters().
void check_starters(const Git& git, const Stages& stages);

/// Recomputes the digests from the starters that students actually have, or ./lab would report
/// untouched parts as started.
void rewrite_digests(const Stages& stages, const std::filesystem::path& tree);

}  // namespace octet::release
