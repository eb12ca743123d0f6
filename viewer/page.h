#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/trace/trace.h"
#include "viewer/drawings.h"
#include "viewer/run_data.h"

/// Generates the trace viewer, a self-contained HTML file that works offline.
namespace octet::view {

/// Contents of viewer/page/, embedded at build time.
extern const std::string_view page_text;

/// Deterministically renders the page for `trace` and its `marks`, showing `other` alongside if
/// given.
std::string page(const trace::Trace& trace, const trace::Trace* other = nullptr,
                 const Marks& marks = {}, const Drawings& drawings = {});

/// Returns the JavaScript that holds the run-specific part of page().
std::string script_of(const trace::Trace& trace, const trace::Trace* other, const Marks& marks);

/// Like script_of(), but for a game. Puzzles embed one or two tables (tools/student/play/table.h);
/// without any, the page queries a server.
std::string script_of_game(const std::vector<std::string>& tables);

/// Recovers the first run from the output of script_of(), which comment lines may precede.
trace::Trace trace_in(const std::string& script);

/// Throws lab::Failure if the run is too large for a page or a picture.
void check_drawable(const trace::Trace& trace);

/// Combines the viewer with a script from script_of() or script_of_game().
std::string page_with(const std::string& script, const Drawings& drawings);

/// Wraps an SVG picture in a minimal HTML page.
std::string page_of_picture(const std::string& picture);

/// Writes a page, throwing lab::Failure rather than overwrite a file that isn't one of our pages.
void write_page(const std::filesystem::path& file, const std::string& page);

}  // namespace octet::view
