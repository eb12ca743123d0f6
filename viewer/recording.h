#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "runtime/trace/trace.h"
#include "viewer/run_data.h"

/// A recording is the script at the end of the viewer's page that tells it what to show.
/// page/run/recording.js reads it.
namespace octet::view {

/// Returns the recording of `trace` and its `marks`, with `other` alongside if given. The same runs
/// always yield the same bytes.
std::string script_of(const trace::Trace& trace, const trace::Trace* other = nullptr,
                      const Marks& marks = {});

/// Like script_of(), but for a game. Puzzles embed one or two tables (page/game/table.js); without
/// any, the page queries a server.
std::string script_of_game(const std::vector<std::string>& tables);

/// The first line of every page that we write, by which we recognize those that we may overwrite.
inline constexpr std::string_view page_marker = "<!doctype html><!-- Octet space-time view -->";

/// Returns a self-contained page, given the output of viewer/assemble and a recording.
std::string page_of(const std::string& viewer, const std::string& recording);

/// Recovers the first run from the output of script_of(), which comment lines may precede. Throws
/// std::runtime_error if it is corrupt.
trace::Trace trace_in(const std::string& script);

}  // namespace octet::view
