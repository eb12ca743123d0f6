#include "tools/student/view/recording_file.h"

#include <fmt/format.h>
#include <unistd.h>
#include <zlib.h>

#include <array>
#include <cerrno>
#include <filesystem>
#include <memory>
#include <system_error>

#include "tools/shared/console/errors.h"
#include "tools/shared/files/text_file.h"

namespace octet::lab {
namespace {

// A plain file's size is known in advance. We can refuse a stream only after reading this much.
constexpr std::size_t max_file_megabytes = 2'000;
constexpr std::size_t max_stream_megabytes = 250;

/// zlib reads files that aren't compressed, too.
using GzipFile = std::unique_ptr<gzFile_s, int (*)(gzFile)>;

GzipFile open_recording(const std::string& file) {
  errno = 0;
  GzipFile in(file == "-" ? gzdopen(dup(STDIN_FILENO), "rb") : gzopen(file.c_str(), "rbe"),
              gzclose);
  if (in) return in;

  const std::error_code error(errno, std::generic_category());
  if (exit_status::is_machine_fault(error)) throw std::system_error(error, "cannot read " + file);
  throw Failure(fmt::format("cannot read {}: {}", file,
                            errno == ENOENT ? "does the file exist?" : error.message()));
}

void check_for_errors(gzFile in, const std::string& file) {
  const std::error_code error(errno, std::generic_category());
  int status = Z_OK;
  gzerror(in, &status);

  if (status == Z_MEM_ERROR) throw std::bad_alloc();
  if (status == Z_ERRNO) throw std::system_error(error, "cannot read " + file);
  if (status != Z_OK) throw Failure(fmt::format("cannot unpack {}; was the file cut off?", file));
}

/// Classic Mac OS ends its lines with a single CR.
void replace_single_carriage_returns(std::string& text) {
  for (std::size_t at = text.find('\r'); at != std::string::npos; at = text.find('\r', at + 1)) {
    if (text[at + 1] != '\n') text[at] = '\n';
  }
}

}  // namespace

std::string read_recording(const std::string& file, const char* noun) {
  const std::filesystem::path path = file == "-" ? "/dev/stdin" : file;
  std::error_code unknown;  // opening the file reports the problem
  if (is_directory(path, unknown)) {
    throw Failure(fmt::format("{} is a folder, not a {}", file, noun));
  }

  const GzipFile in = open_recording(file);
  const bool is_plain_file = is_regular_file(path, unknown) && gzdirect(in.get()) == 1;
  const std::size_t known_bytes = is_plain_file ? file_size(path) : 0;
  const std::size_t max_megabytes = is_plain_file ? max_file_megabytes : max_stream_megabytes;
  const auto check_size = [&](std::size_t bytes) {
    if (bytes <= max_megabytes * 1'000'000) return;
    throw Failure(fmt::format(
        "{} is too large; the limit is {} MB for a plain file, and {} MB from gzip or a pipe", file,
        max_file_megabytes, max_stream_megabytes));
  };
  check_size(known_bytes);

  std::string text;
  std::array<char, 1 << 16> buffer{};
  for (int count = 0; (count = gzread(in.get(), buffer.data(), buffer.size())) > 0;) {
    const std::string_view block(buffer.data(), count);
    if (block.contains('\0')) {
      // Windows PowerShell saves redirected output as UTF-16.
      if (is_plain_file && block.starts_with("\xff\xfe")) return read_text(path);
      throw Failure(fmt::format("{} is not a {}: it isn't UTF-8 text", file, noun));
    }

    check_size(text.size() + block.size());
    if (text.empty()) text.reserve(known_bytes);  // growing could double the memory required
    text += block;
  }
  check_for_errors(in.get(), file);

  replace_single_carriage_returns(text);
  return text;
}

}  // namespace octet::lab
