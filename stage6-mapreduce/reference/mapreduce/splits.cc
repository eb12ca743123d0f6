#include "mapped_file.h"
#include "stage6-mapreduce/api/mapreduce.h"

#include "runtime/check.h"

namespace octet::mapreduce {

std::vector<Split> make_splits(const std::string& file, std::uint64_t split_bytes) {
  const MappedFile input(file);
  const std::string_view bytes = input.bytes();

  std::vector<Split> splits;
  std::uint64_t begin = 0;
  while (begin < bytes.size()) {
    // Extend the split to the end of a line.
    const std::uint64_t line_feed = bytes.find('\n', begin + split_bytes - 1);
    const std::uint64_t end = line_feed == std::string_view::npos ? bytes.size() : line_feed + 1;
    OCTET_CHECK(begin == 0 || bytes[begin - 1] == '\n', "no line straddles two splits");
    splits.push_back({file, begin, end});
    begin = end;
  }
  return splits;
}

}  // namespace octet::mapreduce
