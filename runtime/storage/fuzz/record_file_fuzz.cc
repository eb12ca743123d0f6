// Checks that arbitrary bytes are parsed safely, and that no changed byte in a flushed write passes
// for a crash, however many zeros the write contains.
#include "runtime/storage/record_file.h"

#include "runtime/support/fuzz.h"

using namespace octet;
using fuzz::require;

namespace {

void parse(std::string_view file) {
  const record_file::Scanned scanned = record_file::scan(file, 0);
  std::string again;
  for (const std::string_view record : scanned.records) record_file::append(again, record);
  require(again == file.substr(0, scanned.end), "the records changed after encoding them again");

  record_file::classify_tail(file, scanned.end, std::nullopt);
  record_file::classify_tail(file, scanned.end, decode_mark(file));
}

/// The first three bytes choose where the write begins, and which of its bytes changes and how.
void damage(std::string_view input) {
  if (input.size() < 3 || input[2] == 0) return;
  const std::size_t begin = record_file::sector_bytes - static_cast<unsigned char>(input[0]);

  std::string write;
  record_file::append(write, input.substr(3));
  const FlushMark mark{.last_write = begin,
                       .end = begin + write.size(),
                       .sparse_sectors = record_file::count_sparse_sectors(write, begin)};

  write[static_cast<unsigned char>(input[1]) % write.size()] ^= input[2];
  const std::string file = std::string(begin, '#') + write + std::string(600, '\0');
  const std::size_t end = record_file::scan(file, begin).end;
  require(record_file::classify_tail(file, end, mark) == record_file::Tail::damaged,
          "a changed byte was not reported as damage");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  parse({data, size});
  damage({data, size});
  return 0;
}
