#pragma once

#include <map>
#include <string>
#include <string_view>

/// Mutant schemata let us compile many variants into one program, by giving each changed function
/// all of its bodies and selecting one at run time:
///
///     void Raft::on(const HeartbeatTimeout&, Context& ctx) {
///     if (octet_variant == 112) {
///       octet_mark_step();
///       ...the body from variant 112...
///     } else {
///       ...the original...
///     }}
namespace octet::variants {

/// Merges the variants of one file, keyed by number, into a single source. Declarations that a
/// variant adds are visible to all. Throws std::runtime_error if a variant changes a declaration,
/// in which case it must be compiled separately.
std::string make_schema(std::string_view original, const std::map<int, std::string>& variants);

/// Like make_schema(), for earlier versions of a `finished` file. They can
/// contain YOUR_CODE_HERE and omit any declaration. Calling an omitted function counts as reaching
/// unwritten code, so that no version can rely on something that it doesn't have.
std::string make_schema_of_unfinished(std::string_view finished,
                                      const std::map<int, std::string>& versions);

}  // namespace octet::variants
