#include "graders/catalog/mutant_schemata.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <regex>
#include <set>
#include <stdexcept>
#include <utility>
#include <vector>

#include "graders/catalog/unwritten.h"
#include "graders/harness/source/declarations.h"

namespace octet::variants {
namespace {

using source::Declaration;
using source::Tokens;

/// The alternatives of an alias such as `std::variant<Ping, Pong>`, or a constructor's
/// initializers.
struct List {
  std::string owner;  // the rest of the declaration, qualified by the enclosing scopes
  std::set<std::string> items;
};

/// A declaration, or the opening or closing of a namespace or class.
struct Piece {
  Declaration::Kind kind = Declaration::Kind::other;
  std::string text;       // excludes the body of a function or value
  std::string key;        // used to match declarations across variants
  std::string name = {};  // unique within the enclosing scope
  std::string body = {};
  std::map<int, std::string> bodies = {};  // replacement bodies, by variant number
  bool can_be_unwritten = false;
  std::optional<List> list = {};
};

/// Removes whitespace and parameter names, so that "on(const Vote& vote, Context& ctx)" becomes
/// "on(constVote&,Context&)".
std::string signature(Tokens code) {
  std::string text;
  for (std::size_t at = 0; at < code.size(); ++at) {
    const std::string_view before = at > 0 ? code[at - 1].text : "(";
    const std::string_view next = at + 1 < code.size() ? code[at + 1].text : "";
    const bool is_name = code[at].is_word() && (next == "," || next == ")") &&
                         before.find_first_of("(,:") == std::string_view::npos;
    if (!is_name) text += code[at].text;
  }
  return text;
}

/// Splits `code` at the commas outside of brackets.
std::set<std::string> items_of(Tokens code) {
  std::set<std::string> items;
  while (!code.empty()) {
    const std::size_t comma = source::find(code, ",");
    items.insert(signature(code.first(comma)));
    code = code.subspan(std::min(comma + 1, code.size()));
  }
  return items;
}

/// Every function has this list, but only that of a constructor can have items.
List initializers_of(Tokens head, const std::string& scope) {
  const std::size_t colon = source::find(head, ":");
  return {scope + signature(head.first(colon)),
          items_of(head.subspan(std::min(colon + 1, head.size())))};
}

std::optional<List> alternatives_of(Tokens head, const std::string& scope) {
  const std::size_t opening = source::find(head, "<");
  if (opening == head.size() || head.front().text != "using") return std::nullopt;
  return List{scope + signature(head.first(opening)),
              items_of(head.first(head.size() - 1).subspan(opening + 1))};
}

Piece function_piece(const Declaration& function, const std::string& scope) {
  const auto name = static_cast<std::size_t>(function.name.data() - function.head.data());
  const Tokens rest = function.head.subspan(name);
  return {.kind = Declaration::Kind::function,
          .text = std::string(spelling(function.head)),
          .key = signature(function.head) + "{",
          .name = signature(rest.first(after(rest, function.name.size()))),
          .body = std::string(spelling(function.body)),
          .can_be_unwritten = can_be_unwritten(function),
          .list = initializers_of(function.head, scope)};
}

void split_pieces(Tokens code, const std::string& scope, std::vector<Piece>& pieces) {
  for (const Declaration& each : source::declarations_of(code)) {
    const std::string head(spelling(each.head));
    const std::string name(spelling(each.name));

    if (each.kind == Declaration::Kind::function) {
      pieces.push_back(function_piece(each, scope));
    } else if (each.kind == Declaration::Kind::value) {
      pieces.push_back({.kind = Declaration::Kind::value,
                        .text = head,
                        .key = head + "=",
                        .name = name,
                        .body = std::string(spelling(each.body))});
    } else if (each.kind == Declaration::Kind::name_space || each.kind == Declaration::Kind::type) {
      pieces.push_back({.text = head + " {", .key = head});
      split_pieces(each.body, scope + name + "::", pieces);
      const std::string end = each.kind == Declaration::Kind::type ? "};" : "}";
      pieces.push_back({.text = end, .key = end});
    } else {
      const std::string all(spelling(each.all));
      pieces.push_back(
          {.text = all, .key = all, .name = name, .list = alternatives_of(each.head, scope)});
    }
  }
}

std::vector<Piece> split_pieces(std::string_view source) {
  std::vector<Piece> pieces;
  split_pieces(source::tokens_of(source), "", pieces);
  return pieces;
}

/// Aligns the two lists by key and returns the index pairs of the matching pieces.
std::vector<std::pair<std::size_t, std::size_t>> longest_common_subsequence(
    const std::vector<Piece>& combined, const std::vector<Piece>& changed) {
  const auto same = [&](std::size_t i, std::size_t j) { return combined[i].key == changed[j].key; };

  // length[i][j] is the LCS length of the suffixes starting at i and j.
  std::vector<std::vector<int>> length(combined.size() + 1, std::vector<int>(changed.size() + 1));
  for (std::size_t i = combined.size(); i-- > 0;) {
    for (std::size_t j = changed.size(); j-- > 0;) {
      length[i][j] =
          same(i, j) ? length[i + 1][j + 1] + 1 : std::max(length[i + 1][j], length[i][j + 1]);
    }
  }

  std::vector<std::pair<std::size_t, std::size_t>> pairs;
  for (std::size_t i = 0, j = 0; i < combined.size() && j < changed.size();) {
    if (same(i, j)) {
      pairs.emplace_back(i++, j++);
    } else {
      const bool skips_combined = length[i + 1][j] >= length[i][j + 1];
      if (skips_combined) {
        ++i;
      } else {
        ++j;
      }
    }
  }
  return pairs;
}

/// Emits #line directives so that a compile error identifies the variant, as in "variant-112:3".
std::string function(const Piece& piece) {
  std::map<std::string, std::vector<int>> users;  // variants with the same body share one copy
  for (const auto& [variant, body] : piece.bodies) users[body].push_back(variant);

  std::string text = piece.text + " {\n";
  for (const auto& [variant, body] : piece.bodies) {
    if (variant != users[body].front()) continue;
    text += fmt::format(
        "if (octet_variant == {}) {{\noctet_mark_step();\n#line 1 \"variant-{}\"\n{}\n}} else ",
        fmt::join(users[body], " || octet_variant == "), variant, body);
  }
  return text + fmt::format("{{\n#line 1 \"reference\"\n{}\n}}}}\n", piece.body);
}

/// Emits a variable whose initializer depends on the variant. We drop `constexpr`, since the
/// variant is chosen at run time.
std::string value(const Piece& piece) {
  static const std::regex constant("constexpr");
  if (piece.bodies.empty()) return fmt::format("{} = {};\n", piece.text, piece.body);

  std::string text = std::regex_replace(piece.text, constant, "inline const") + " = ";
  for (const auto& [variant, body] : piece.bodies) {
    text += fmt::format("octet_variant == {} ? ({}) : ", variant, body);
  }
  return text + fmt::format("({});\n", piece.body);
}

/// Restores the original's version of each alias or initializer list from which `changed` has only
/// dropped items. The extra message types or members do no harm, as no one uses them.
void restore_shortened(const std::vector<Piece>& original, std::vector<Piece>& changed) {
  for (Piece& piece : changed) {
    if (!piece.list) continue;
    const auto longer = std::ranges::find_if(original, [&](const Piece& each) {
      return each.list && each.list->owner == piece.list->owner && each.key != piece.key &&
             std::ranges::includes(each.list->items, piece.list->items);
    });
    if (longer == original.end()) continue;
    piece.key = longer->key;
    piece.text = longer->text;
  }
}

/// All variants share one program, so it can contain a function that some variant doesn't define.
/// In that variant, a call either runs the shared definition or reports unwritten code.
enum class MissingFunction { runs, is_unwritten };

class Schema {
 public:
  explicit Schema(std::string_view original) : pieces_(split_pieces(original)) {}

  /// Merges in a variant's changed bodies and values, taking the union of the declarations.
  void add(int variant, const std::vector<Piece>& changed, MissingFunction missing) {
    std::vector<Piece> merged;
    std::set<std::string> lost;

    std::size_t i = 0;
    std::size_t j = 0;
    const auto take_until = [&](std::size_t next_old, std::size_t next_new) {
      for (; i < next_old; ++i) {
        lost.insert(pieces_[i].name);
        if (missing == MissingFunction::is_unwritten && pieces_[i].can_be_unwritten) {
          pieces_[i].bodies[variant] = placeholder;
        }
        merged.push_back(std::move(pieces_[i]));
      }
      for (; j < next_new; ++j) {
        const std::string& name = changed[j].name;
        if (!name.empty() && lost.contains(name)) {
          throw std::runtime_error(
              fmt::format("variant {} changes the declaration of {}", variant, name));
        }
        merged.push_back(changed[j]);
      }
    };

    for (const auto& [old_place, new_place] : longest_common_subsequence(pieces_, changed)) {
      take_until(old_place, new_place);

      const Piece& piece = changed[j++];
      Piece& combined = merged.emplace_back(std::move(pieces_[i++]));
      if (piece.body != combined.body) combined.bodies[variant] = piece.body;

      // Prefer the longer signature, since this body might use an otherwise unnamed parameter.
      if (piece.text.size() > combined.text.size()) combined.text = piece.text;
    }

    take_until(pieces_.size(), changed.size());
    pieces_ = std::move(merged);
  }

  std::string text() const {
    std::string text = "extern int octet_variant;\nvoid octet_mark_step();\n";
    for (const Piece& piece : pieces_) {
      if (piece.kind == Declaration::Kind::function) {
        text += function(piece);
      } else if (piece.kind == Declaration::Kind::value) {
        text += value(piece);
      } else {
        text += piece.text + '\n';
      }
    }
    return text;
  }

 private:
  std::vector<Piece> pieces_;
};

}  // namespace

std::string make_schema(std::string_view original, const std::map<int, std::string>& variants) {
  Schema schema(original);
  for (const auto& [number, text] : variants) {
    schema.add(number, split_pieces(text), MissingFunction::runs);
  }
  return schema.text();
}

std::string make_schema_of_unfinished(std::string_view finished,
                                      const std::map<int, std::string>& versions) {
  Schema schema(finished);
  const std::vector<Piece> original = split_pieces(finished);
  for (const auto& [number, text] : versions) {
    std::vector<Piece> pieces = split_pieces(text);
    restore_shortened(original, pieces);
    schema.add(number, pieces, MissingFunction::is_unwritten);
  }
  return "#include \"runtime/check.h\"\n" + schema.text();
}

}  // namespace octet::variants
