#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// The syntax tree of a Markdown text, as GitHub's parser sees it without its extensions. A table
/// is therefore a paragraph.
namespace octet::lab::markdown {

enum class Kind {
  // Blocks
  list,
  item,
  heading,
  paragraph,
  fenced_code,
  html_block,

  // Inlines
  text,
  line_break,
  code,
  emphasis,
  strong,
  link,  // or an image
  html,

  other,
};

struct Node {
  Kind kind = Kind::other;
  std::string literal = {};   // the contents of text, code or HTML
  std::string argument = {};  // a link's destination, or the language of fenced code
  int level = 0;              // of a heading

  // A block covers the lines [first_line, end_line). Lines and columns count from 0.
  std::size_t first_line = 0;
  std::size_t end_line = 0;
  std::size_t first_column = 0;

  std::vector<Node> children = {};

  /// Returns the descendants of this kind, in reading order.
  std::vector<const Node*> find(Kind wanted) const;

  /// Returns the inline content as Markdown for a terminal, without links, bold type and anchors.
  std::string plain_text() const;
};

Node parse(std::string_view text);

}  // namespace octet::lab::markdown
