#include "runtime/storage/flush_mark.h"

#include <cstring>

#include "runtime/storage/record_file.h"

namespace octet {

std::string encode_mark(const FlushMark& mark) {
  std::string bytes;
  record_file::append(bytes, {reinterpret_cast<const char*>(&mark), sizeof(mark)});
  return bytes;
}

std::optional<FlushMark> decode_mark(std::string_view bytes) {
  const auto records = record_file::scan(bytes, 0).records;
  if (records.size() != 1 || records.front().size() != sizeof(FlushMark)) return std::nullopt;

  FlushMark mark;
  std::memcpy(&mark, records.front().data(), sizeof(mark));
  return mark;
}

}  // namespace octet
