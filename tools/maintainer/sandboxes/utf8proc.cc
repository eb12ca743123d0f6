// Implements the two functions of utf8proc that runtime/text/utf8.cc calls in terms of the C
// library, because utf8proc isn't packaged for WebAssembly.

#include <uchar.h>
#include <utf8proc.h>

#include <algorithm>
#include <clocale>

namespace {

constexpr std::size_t max_character_bytes = 4;  // the C library reports errors as huge sizes

[[gnu::constructor]] void select_utf8() {
  std::setlocale(LC_CTYPE, "C.UTF-8");
}

}  // namespace

utf8proc_ssize_t utf8proc_iterate(const utf8proc_uint8_t* text, utf8proc_ssize_t size,
                                  utf8proc_int32_t* code) {
  mbstate_t state{};
  char32_t character = 0;
  const std::size_t bytes = mbrtoc32(&character, reinterpret_cast<const char*>(text), size, &state);
  if (bytes > max_character_bytes) return UTF8PROC_ERROR_INVALIDUTF8;

  *code = static_cast<utf8proc_int32_t>(character);
  return std::max<utf8proc_ssize_t>(bytes, 1);  // mbrtoc32() doesn't count a zero byte
}

utf8proc_ssize_t utf8proc_encode_char(utf8proc_int32_t code, utf8proc_uint8_t* text) {
  mbstate_t state{};
  const std::size_t bytes = c32rtomb(reinterpret_cast<char*>(text), code, &state);
  return bytes > max_character_bytes ? 0 : static_cast<utf8proc_ssize_t>(bytes);
}
