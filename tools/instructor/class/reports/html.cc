#include "tools/instructor/class/reports/html.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "runtime/text/untrusted_text.h"

namespace octet::classroom {
namespace {

constexpr std::string_view style = R"css(
:root { color-scheme: light dark; --paper: #fff; --ink: #16191d; --quiet: #4b5560; --shade: #f1f3f5;
  --line: #cfd6dc; --blue: #0067a6; --red: #c22f00; --green: #007a5a; }
@media (prefers-color-scheme: dark) {
  :root { --paper: #14171a; --ink: #eef1f4; --quiet: #b9c2cb; --shade: #20252a; --line: #414b54;
    --blue: #62b8ee; --red: #ff8155; --green: #37c99e; } }
body { background: var(--paper); color: var(--ink); font: 15px/1.5 system-ui, sans-serif;
  max-width: 1100px; margin: 0 auto; padding: 24px 20px 60px; }
h1 { font-size: 26px; margin: 0; } h2 { font-size: 19px; margin: 36px 0 8px; }
.total { font-size: 19px; margin: 4px 0 20px; } .quiet { color: var(--quiet); } .bad { color: var(--red); }
table { border-collapse: collapse; width: 100%; } td.lines { white-space: pre-line; }
th { text-align: left; font-weight: 600; color: var(--quiet); }
th, td { padding: 5px 14px 5px 0; border-bottom: 1px solid var(--line); vertical-align: top; }
td.number, th.number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
h3 { font-size: 16px; margin: 18px 0 2px; } .waiting td:first-child { width: 38%; }
a { color: var(--blue); }
.bar { display: inline-block; width: 130px; height: 10px; background: var(--line); border-radius: 5px;
  overflow: hidden; } .bar i { display: block; height: 100%; background: var(--blue); }
details { border: 1px solid var(--line); border-radius: 8px; margin: 8px 0; padding: 8px 12px; }
details details { border: 0; padding: 0; } summary { cursor: pointer; }
pre { background: var(--shade); border-radius: 6px; padding: 10px 12px; margin: 8px 0; overflow: auto;
  font: 12.5px/1.5 ui-monospace, monospace; white-space: pre-wrap; overflow-wrap: anywhere; }
svg { max-width: 100%; height: auto; } .picture { overflow: auto; margin: 8px 0; }
.cards { display: grid; grid-template-columns: repeat(auto-fill, minmax(260px, 1fr)); gap: 18px 24px; }
.columns { display: grid; grid-template-columns: 1fr 1fr; gap: 12px; } .columns pre { white-space: pre; }
rect.column { fill: var(--blue); } .axis { fill: var(--quiet); font-size: 11px; }
)css";

std::string joined(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) text += line + '\n';
  return text;
}

std::string collapsible(std::string_view title, std::string_view text) {
  constexpr auto few_lines = 12;
  std::string block = fmt::format("<pre>{}</pre>", xml_escaped(text));
  if (std::ranges::count(text, '\n') <= few_lines) return block;
  return fmt::format("<details><summary>{}</summary>{}</details>", xml_escaped(title), block);
}

}  // namespace

std::string page(std::string_view title, std::string_view body) {
  return fmt::format(
      "<!doctype html>\n<html lang='en'><meta charset='utf-8'>\n<meta name='viewport' "
      "content='width=device-width'>\n<title>{}</title>\n<style>{}</style>\n{}\n</html>\n",
      xml_escaped(title), style, body);
}

std::string link_to(const std::string& name) {
  if (name.empty()) return "<b>our solution</b>";
  std::string address;
  for (const char character : name) {
    const auto byte = static_cast<unsigned char>(character);
    address += std::isalnum(byte) != 0 ? std::string{character} : fmt::format("%{:02X}", byte);
  }
  return fmt::format("<a href='students/{}.html'>{}</a>", address, xml_escaped(name));
}

std::string share_bar(double share) {
  return fmt::format("<span class='bar'><i style='width:{:.0f}%'></i></span>", 100 * share);
}

std::string failure_html(const lab::TestResult& test, const AttemptResults& results) {
  std::string html = "<pre>" + xml_escaped(joined(test.messages) + joined(test.trace)) + "</pre>";
  if (results.pictures.contains(test.name))
    html += "<div class='picture'>" + results.pictures.at(test.name) + "</div>";
  if (!test.steps.empty())
    html += collapsible("The counterexample, step by step", joined(test.steps));
  if (!test.printed.empty()) html += collapsible("What your code printed", test.printed);
  return html;
}

}  // namespace octet::classroom
