#include "tools/shared/lessons/markdown.h"

#include <cmark-gfm.h>

#include <algorithm>
#include <memory>

namespace octet::lab::markdown {
namespace {

/// We drop whatever is nested more deeply, so that no text can overflow the stack.
constexpr int max_depth = 100;

bool is_fenced(cmark_node* code_block) {
  int length = 0;
  int offset = 0;
  char character = 0;
  return cmark_node_get_fenced(code_block, &length, &offset, &character) != 0;
}

Kind kind_of(cmark_node* node) {
  switch (cmark_node_get_type(node)) {
    case CMARK_NODE_LIST:
      return Kind::list;
    case CMARK_NODE_ITEM:
      return Kind::item;
    case CMARK_NODE_HEADING:
      return Kind::heading;
    case CMARK_NODE_PARAGRAPH:
      return Kind::paragraph;
    case CMARK_NODE_CODE_BLOCK:
      return is_fenced(node) ? Kind::fenced_code : Kind::other;
    case CMARK_NODE_HTML_BLOCK:
      return Kind::html_block;
    case CMARK_NODE_TEXT:
      return Kind::text;
    case CMARK_NODE_SOFTBREAK:
    case CMARK_NODE_LINEBREAK:
      return Kind::line_break;
    case CMARK_NODE_CODE:
      return Kind::code;
    case CMARK_NODE_EMPH:
      return Kind::emphasis;
    case CMARK_NODE_STRONG:
      return Kind::strong;
    case CMARK_NODE_LINK:
    case CMARK_NODE_IMAGE:
      return Kind::link;
    case CMARK_NODE_HTML_INLINE:
      return Kind::html;
    default:
      return Kind::other;
  }
}

std::string or_empty(const char* text) {
  return text == nullptr ? "" : text;
}

/// The parser counts from 1, and reports 0 for a node without a position.
std::size_t from_zero(int position) {
  return static_cast<std::size_t>(std::max(position - 1, 0));
}

Node copy_of(cmark_node* source, int depth) {
  const Kind kind = kind_of(source);
  Node node{
      .kind = kind,
      .literal = or_empty(cmark_node_get_literal(source)),
      .argument = or_empty(kind == Kind::link ? cmark_node_get_url(source)
                                              : cmark_node_get_fence_info(source)),
      .level = cmark_node_get_heading_level(source),
      .first_line = from_zero(cmark_node_get_start_line(source)),
      .end_line = from_zero(cmark_node_get_end_line(source)) + 1,
      .first_column = from_zero(cmark_node_get_start_column(source)),
  };
  if (depth == max_depth) return node;

  for (cmark_node* child = cmark_node_first_child(source); child; child = cmark_node_next(child)) {
    node.children.push_back(copy_of(child, depth + 1));
  }
  return node;
}

void collect(const Node& parent, Kind kind, std::vector<const Node*>& found) {
  for (const Node& child : parent.children) {
    if (child.kind == kind) found.push_back(&child);
    collect(child, kind, found);
  }
}

}  // namespace

std::vector<const Node*> Node::find(Kind wanted) const {
  std::vector<const Node*> found;
  collect(*this, wanted, found);
  return found;
}

std::string Node::plain_text() const {
  std::string content = literal;
  for (const Node& child : children) content += child.plain_text();

  switch (kind) {
    case Kind::line_break:
      return "\n";
    case Kind::code:
      return '`' + content + '`';
    case Kind::emphasis:
      return '*' + content + '*';
    case Kind::html:
      return content.starts_with("<a ") || content == "</a>" ? "" : content;
    default:
      return content;
  }
}

Node parse(std::string_view text) {
  const std::unique_ptr<cmark_node, decltype(&cmark_node_free)> document(
      cmark_parse_document(text.data(), text.size(), CMARK_OPT_DEFAULT), cmark_node_free);
  return copy_of(document.get(), 0);
}

}  // namespace octet::lab::markdown
