#include "runtime/codec/bytes.h"

#include <algorithm>
#include <cstring>

namespace octet::codec {

Writer::Writer(Bytes& out) : OutputArchive(this), out_(out) {}
Writer::~Writer() = default;

void Writer::write(const void* data, std::size_t size) {
  if (out_.size() + size > out_.capacity()) grow(size);
  out_.append(static_cast<const char*>(data), size);
}

/// A value that outgrows a string's own buffer is rarely just a little longer.
[[gnu::noinline]] void Writer::grow(std::size_t more) {
  constexpr std::size_t first_capacity = 87;
  out_.reserve(std::max({first_capacity, 2 * out_.capacity(), out_.size() + more}));
}

template <std::size_t size>
[[gnu::flatten]] void Writer::write_fixed(const void* data) {
  const std::size_t end = out_.size();
  if (end + size > out_.capacity()) grow(size);

  out_.resize_and_overwrite(end + size, [&](char* bytes, std::size_t length) {
    std::memcpy(bytes + end, data, size);
    return length;
  });
}

template void Writer::write_fixed<1>(const void*);
template void Writer::write_fixed<2>(const void*);
template void Writer::write_fixed<4>(const void*);
template void Writer::write_fixed<8>(const void*);
template void Writer::write_fixed<16>(const void*);

void Writer::write_sorted(std::vector<Bytes> elements) {
  std::ranges::sort(elements);
  write_size(elements.size());
  for (const Bytes& element : elements) out_ += element;
}

void Writer::write_size(std::size_t size) {
  const auto written = static_cast<std::uint32_t>(size);
  if (written != size) throw DecodeError("container size does not fit in 32 bits");
  write_fixed<sizeof written>(&written);
}

Reader::Reader(std::string_view in) : InputArchive(this), remaining_(in) {}
Reader::~Reader() = default;

void Reader::read(void* data, std::size_t size) {
  if (size > remaining_.size()) throw DecodeError("unexpected end of input");
  if (size == 0) return;  // `data` can be null for an empty container
  std::memcpy(data, remaining_.data(), size);
  remaining_.remove_prefix(size);
}

template <std::size_t size>
void Reader::read_fixed(void* data) {
  if (size > remaining_.size()) throw DecodeError("unexpected end of input");
  std::memcpy(data, remaining_.data(), size);
  remaining_.remove_prefix(size);
}

template void Reader::read_fixed<1>(void*);
template void Reader::read_fixed<2>(void*);
template void Reader::read_fixed<4>(void*);
template void Reader::read_fixed<8>(void*);
template void Reader::read_fixed<16>(void*);

bool Reader::read_bool() {
  std::uint8_t byte = 0;
  read_fixed<1>(&byte);
  if (byte > 1) throw DecodeError("a bool is neither 0 nor 1");
  return byte == 1;
}

std::size_t Reader::read_size() {
  std::uint32_t size = 0;
  read_fixed<sizeof size>(&size);
  if (size > remaining_.size()) throw DecodeError("container size exceeds the remaining input");
  return size;
}

}  // namespace octet::codec
