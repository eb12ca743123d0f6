#pragma once

#include <string>
#include <string_view>

/// Turns bytes from elsewhere into text that is safe to show: the output of a solution, or the
/// content of a trace.
namespace octet {

/// The text as valid UTF-8 without control characters except line feed and tab, so that it breaks
/// neither a terminal nor JSON nor XML, and shows its characters in their order. Bytes that are not
/// text come out as \xNN.
std::string printable(std::string_view bytes);

/// The same, for a name within a line: a line feed or a tab becomes \x0a or \x09, too.
std::string printable_line(std::string_view bytes);

/// The printable() text, escaped for an XML element or for an attribute in quotes.
std::string xml_escaped(std::string_view text);

}  // namespace octet
