#pragma once

#include <filesystem>
#include <string>

#include "runtime/trace/trace.h"
#include "tools/shared/project/project.h"

namespace octet::lab {

/// Returns a page of the viewer, which is a single HTML file that works offline. It shows
/// `recording` (viewer/recording.h) with the drawings and cards in the folder `lesson`, if given.
/// Throws Failure if those are malformed.
std::string viewer_page(const Project& project, const std::string& recording,
                        const std::filesystem::path& lesson = {});

/// Wraps an SVG picture in a minimal HTML page.
std::string page_of_picture(const std::string& picture);

/// Throws Failure if the run is too large for a page or a picture.
void check_drawable(const trace::Trace& trace);

/// Writes a page, throwing Failure rather than overwrite a file that isn't one of our pages.
void write_page(const std::filesystem::path& file, const std::string& page);

}  // namespace octet::lab
