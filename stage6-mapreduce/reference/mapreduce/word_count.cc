#include "stage6-mapreduce/api/mapreduce.h"

namespace octet::mapreduce {
namespace {

bool is_separator(char byte) {
  return static_cast<unsigned char>(byte) <= ' ';
}

void emit_words(std::string_view lines, const Emit& emit) {
  std::size_t begin = 0;
  while (begin < lines.size()) {
    std::size_t end = begin;
    while (end < lines.size() && !is_separator(lines[end])) ++end;

    if (end > begin) emit(lines.substr(begin, end - begin), "1");
    begin = end + 1;
  }
}

/// Adds the values instead of counting them, because a combiner might have summed some already.
void add_counts(std::string_view word, const Values& counts, const Emit& emit) {
  std::uint64_t sum = 0;
  while (const auto count = counts()) sum += std::stoull(std::string(*count));
  emit(word, std::to_string(sum));
}

}  // namespace

Job word_count() {
  return {.map = emit_words, .reduce = add_counts, .combine = add_counts};
}

}  // namespace octet::mapreduce
