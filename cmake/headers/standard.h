#pragma once

// Standard library headers that nearly every file needs.
#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

// <chrono> includes <format>, which uses these two virtual functions. Clang leaves virtual
// functions out of a precompiled header, and would spend a tenth of a second on them in every file.
#if defined(__clang__) && _GLIBCXX_RELEASE == 16
namespace octet::precompiled {

template <class String>
struct FormatSink : std::__format::_Seq_sink<String> {
  void use() { std::__format::_Seq_sink<String>::_M_reserve(0); }
};

/// Never called.
inline void use_format(FormatSink<std::string>& narrow, FormatSink<std::wstring>& wide) {
  narrow.use();
  wide.use();
}

}  // namespace octet::precompiled
#endif
