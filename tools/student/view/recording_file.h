#pragma once

#include <string>

namespace octet::lab {

/// Returns the text of a trace or a history, unpacking it if it is compressed with gzip. "-" means
/// standard input. Every line of the result ends with LF or CR LF.
///
/// Throws Failure if the file is unreadable, isn't text, or exceeds a limit (docs/formats.md).
/// `noun` says what the file should have been, such as "trace".
std::string read_recording(const std::string& file, const char* noun);

}  // namespace octet::lab
