#pragma once

#include <string_view>

namespace octet::editor {

/// The page of a server, as the build puts it into the program.
extern const std::string_view editor_page;

/// Three of them side by side. Their servers have the next ports.
extern const std::string_view overview_page;

}  // namespace octet::editor
