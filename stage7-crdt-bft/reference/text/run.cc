#include "run.h"

namespace octet::crdt {

Run Run::split(std::uint64_t kept) {
  Run rest{.id = {id.clock + kept, id.replica}, .length = length - kept};
  length = kept;
  if (is_erased()) return rest;
  rest.text = text.substr(kept);
  text.resize(kept);
  return rest;
}

bool Run::try_append(const Run& next) {
  const CharacterId expected{id.clock + length, id.replica};
  const bool is_contiguous = next.id == expected && next.side == Side::right;
  if (!is_contiguous || next.is_erased() != is_erased()) return false;

  length += next.length;
  text += next.text;
  return true;
}

}  // namespace octet::crdt
