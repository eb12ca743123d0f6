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
  const FlushMark mark{.end = begin + write.size()};

  write[static_cast<unsigned char>(input[1]) % write.size()] ^= input[2];
  const std::string file = std::string(begin, '#') + write + std::string(600, '\0');
  const std::size_t end = record_file::scan(file, begin).end;
  const record_file::Tail tail = record_file::classify_tail(file, end, mark);
  require(tail == record_file::Tail::damaged || tail == record_file::Tail::missing,
          "a changed byte was not reported as damage");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  parse({data, size});
  damage({data, size});
  return 0;
}
