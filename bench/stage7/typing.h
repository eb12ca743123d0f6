#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace octet::bench {

/// What an index counts: recordings and some libraries count characters, octet::crdt::Text counts
/// bytes of UTF-8, and JavaScript counts units of UTF-16.
enum class Unit : std::uint8_t { characters, bytes, utf16 };

/// What somebody has typed, from an empty text on.
struct EditingTrace {
  /// Replaces `erased` units at `index`.
  struct Edit {
    std::size_t index = 0;
    std::size_t erased = 0;
    std::string inserted;
  };
  std::string name;
  std::vector<Edit> edits;
  std::string end;  // the text after all edits
};

/// Reads a recorded session in the format of github.com/josephg/editing-traces, compressed or not.
EditingTrace read_trace(const std::filesystem::path& file);

/// Makes up a session that is as long as the most used recording: the paper that Martin Kleppmann
/// and Alastair Beresford wrote, with 182,315 characters typed and 77,463 deleted.
EditingTrace synthetic_trace();

/// A recorded or made-up session, with each index in this unit.
EditingTrace convert_indices(Unit unit, const EditingTrace& typing);

std::size_t count_characters(std::string_view text);

/// Writes the session in the same format.
void write(const EditingTrace& typing, const std::filesystem::path& file);

}  // namespace octet::bench
