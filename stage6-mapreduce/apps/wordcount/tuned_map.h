#pragma once

#include <string_view>

#include "stage6-mapreduce/api/mapreduce.h"

namespace octet::wordcount {

/// A faster replacement for the map function of word_count(), which `./lab bench 6` uses. Instead
/// of emitting every occurrence of a word, it counts in a hash table and emits partial counts.
void tuned_map(std::string_view lines, const mapreduce::Emit& emit);

}  // namespace octet::wordcount
