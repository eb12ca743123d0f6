#include "tools/student/quiz/sheet.h"

#include <fmt/format.h>

#include <regex>
#include <sstream>

#include "runtime/text/untrusted_text.h"
#include "runtime/trace/changes.h"
#include "runtime/trace/text.h"
#include "viewer/picture/figure.h"
#include "viewer/picture/label.h"
#include "tools/student/hints/pages.h"

namespace octet::quiz {
namespace {

using trace::Event;
using Kind = Event::Kind;

constexpr std::string_view style = R"css(
body { font: 15px/1.45 system-ui, sans-serif; max-width: 1150px; margin: 0 auto; padding: 20px; color-scheme: light; }
h2 { font-size: 19px; border-top: 1px solid #cfd6dc; padding-top: 16px; } section { break-inside: avoid; }
.run { display: flex; flex-wrap: wrap; gap: 8px 24px; align-items: start; } .run div { flex: 1 1 400px; }
svg { max-width: 100%; height: auto; } ol, ul { padding-left: 22px; margin: 4px 0; } li, code { overflow-wrap: anywhere; }
ol, small { font-size: 13px; color: #4b5560; } details { background: #f1f3f5; padding: 8px 14px; margin-top: 8px; }
)css";

constexpr std::size_t long_text = 600;
constexpr std::size_t short_text = 170;

std::string shortened(const std::string& text, std::size_t max_size = long_text) {
  return text.size() < max_size
             ? text
             : text.substr(0, text.rfind(' ', max_size)).substr(0, max_size) + " ...";
}

std::string sentence(Event event, std::size_t max_size = long_text) {
  if (event.name == "compact") return xml_escaped("compacts its disk " + event.text);
  const std::string content = shortened(view::brief_json(event.json), max_size);
  event.json = content.empty() || content == "{}" ? "" : ' ' + content;
  return xml_escaped(to_sentence(event));
}

/// Describes a step and its first few effects in HTML, omitting timers.
std::string earlier_step(const Step& step, const trace::Trace& run) {
  constexpr int max_effects = 2;
  std::string text = sentence(run.events[step.number - 1], short_text);
  int count = 0;
  for (const std::uint64_t number : step.effects) {
    const Event& effect = run.events[number - 1];
    if (effect.kind == Kind::set_timer || effect.kind == Kind::cancel_timer) continue;
    if (++count > max_effects) return text + "<br>→ ...";
    text += "<br>→ " + sentence(effect, short_text);
  }
  return text;
}

std::string picture(const Excerpt& excerpt, trace::Trace run) {
  view::Figure figure{.title = "Some events at " + actor_of(run.events[excerpt.step.number - 1])};
  const auto add = [&](const Step& step, const std::string& mark) {
    Event event = run.events[step.number - 1];
    event.json.clear();
    figure.events.push_back({step.number, mark + printable_line(to_sentence(event))});
  };
  for (const Step& step : excerpt.earlier)
    add(step, fmt::format("({}) ", figure.events.size() + 1));
  add(excerpt.step, "(now) ");

  Event& now = run.events[excerpt.step.number - 1];
  now.state = now.kind == Kind::start ? "" : excerpt.step.before;  // don't reveal the new role
  std::ostringstream svg;
  view::write_figure(svg, std::move(run), figure);
  return svg.str();
}

/// Topic::refusal gets the generic question, because mentioning a refusal would reveal the answer.
const char* question_for(Topic topic) {
  if (topic == Topic::restart) return "What does it still know, what does it do first, and why?";
  if (topic == Topic::loss) return "A message was lost. What does your code do now, and why?";
  if (topic == Topic::duplicate)
    return "It has received this message before. What does it do now, and why?";
  return "What does it send, what does it change, and why?";
}

std::string answer(const Step& step, const trace::Trace& run) {
  const Event& event = run.events[step.number - 1];
  std::string items;
  for (const std::uint64_t number : step.effects)
    items += "<li>" + sentence(run.events[number - 1]);
  if (items.empty()) items = "<li>sends nothing, writes nothing and sets no timer";

  std::string changes;
  for (const trace::Change& change : trace::changes(step.before, event.state)) {
    changes += (changes.empty() ? "" : "; ") + to_string(change);
  }
  return fmt::format("Your {}<ul>{}<li>{}</ul>", actor_of(event), items,
                     changes.empty() ? "shows the same state as before"
                                     : "shows a new state. " + xml_escaped(shortened(changes)));
}

/// Converts the inline code and lists used in rules and claims from Markdown to HTML.
std::string from_markdown(const std::string& text) {
  static const std::regex code("`([^`]*)`");
  static const std::regex item("&#10; +- ");
  return regex_replace(regex_replace(xml_escaped(text), code, "<code>$1</code>"), item, "<br>– ");
}

std::string rules_of(const Question& question, const std::filesystem::path& root) {
  std::string html = fmt::format("<p>This run is from the test that checks the following: {}.</p>",
                                 from_markdown(question.claim));
  for (const std::string& number : question.rules) {
    const std::string rule = hints::find_rule(root, number).text;
    if (!rule.empty())
      html += fmt::format("<p><small>{}</small></p>", from_markdown(rule.substr(2)));
  }
  return html;
}

}  // namespace

Question question_about(const Excerpt& excerpt, trace::Trace run, const lab::TestResult& test) {
  const Event event = run.events[excerpt.step.number - 1];
  std::string text = "<small>Some of its earlier events:</small><ol>";
  for (const Step& step : excerpt.earlier) text += "<li>" + earlier_step(step, run);
  text += fmt::format("</ol><p>{} {} <code>{}</code></p><p>Now: <b>{}</b></p><p><b>{}</b></p>",
                      event.kind == Kind::start ? "Before its crash, your " + actor_of(event)
                                                : "Your " + actor_of(event),
                      event.kind == Kind::start ? "showed" : "shows",
                      xml_escaped(shortened(view::brief_json(excerpt.step.before))),
                      sentence(event), question_for(excerpt.topic));

  Question question{test.part, "", answer(excerpt.step, run), test.claim, test.claimed_rules};
  question.html =
      fmt::format("<div class='run'>{}<div>{}</div></div>", picture(excerpt, std::move(run)), text);
  return question;
}

std::string sheet(const std::string& title, const std::vector<Question>& questions, Answers answers,
                  const std::filesystem::path& root) {
  std::string html = fmt::format(
      "<!doctype html>\n<html lang='en'><meta charset='utf-8'>\n<meta name='viewport' "
      "content='width=device-width'>\n<title>{0}</title>\n<style>{1}</style>\n<h1>{0}</h1>\n"
      "<p>These excerpts are from runs of your own code. If an answer depends on chance, or on "
      "something that is not shown, say on what.</p>\n",
      xml_escaped(title), style);

  int number = 0;
  for (const Question& question : questions) {
    html += fmt::format("<section><h2>Question {}, part {}</h2>\n{}\n", ++number, question.part,
                        question.html);
    if (answers != Answers::none) {
      html += fmt::format("<details{}><summary>Answer</summary>{}{}</details>",
                          answers == Answers::shown ? " open" : "", question.answer,
                          rules_of(question, root));
    }
    html += "</section>\n";
  }
  return html + "</html>\n";
}

}  // namespace octet::quiz
