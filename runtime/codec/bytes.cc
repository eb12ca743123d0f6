#include "runtime/codec/bytes.h"

#include <algorithm>
#include <cstring>

namespace octet::codec {

Writer::Writer(Bytes& out) : OutputArchive(this), out_(out) {}
Writer::~Writer() = default;

void Writer::write(const void* data, std::size_t size) {
  out_.append(static_cast<const char*>(data), size);
}

void Writer::write_sorted(std::vector<Bytes> elements) {
  std::ranges::sort(elements);
  write_size(elements.size());
  for (const Bytes& element : elements) out_ += element;
}

void Writer::write_size(std::size_t size) {
  const auto written = static_cast<std::uint32_t>(size);
  if (written != size) throw DecodeError("container size does not fit in 32 bits");
  write(&written, sizeof(written));
}

Reader::Reader(std::string_view in) : InputArchive(this), remaining_(in) {}
Reader::~Reader() = default;

void Reader::read(void* data, std::size_t size) {
  if (size > remaining_.size()) throw DecodeError("unexpected end of input");
  if (size == 0) return;  // `data` can be null for an empty container
  std::memcpy(data, remaining_.data(), size);
  remaining_.remove_prefix(size);
}

bool Reader::read_bool() {
  std::uint8_t byte = 0;
  read(&byte, 1);
  if (byte > 1) throw DecodeError("a bool is neither 0 nor 1");
  return byte == 1;
}

std::size_t Reader::read_size() {
  std::uint32_t size = 0;
  read(&size, sizeof(size));
  if (size > remaining_.size()) throw DecodeError("container size exceeds the remaining input");
  return size;
}

}  // namespace octet::codec
