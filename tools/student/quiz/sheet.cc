#include "tools/student/quiz/sheet.h"

#include <fmt/format.h>

#include <sstream>

#include "runtime/html/templates.h"
#include "runtime/random.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/changes.h"
#include "runtime/trace/text.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/lessons/markdown.h"
#include "viewer/picture/figure.h"
#include "viewer/picture/label.h"

namespace octet::quiz {

extern const html::Templates templates;

namespace {

namespace markdown = lab::markdown;
using nlohmann::json;
using trace::Event;
using Kind = Event::Kind;

constexpr std::size_t long_text = 600;
constexpr std::size_t short_text = 170;

std::string shortened(const std::string& text, std::size_t max_size = long_text) {
  return text.size() < max_size
             ? text
             : text.substr(0, text.rfind(' ', max_size)).substr(0, max_size) + " ...";
}

std::string sentence(Event event, std::size_t max_size = long_text) {
  if (event.name == "compact") return "compacts its disk " + event.text;
  const std::string content = shortened(view::brief_json(event.json), max_size);
  event.json = content.empty() || content == "{}" ? "" : ' ' + content;
  return to_sentence(event);
}

/// Describes a step and its first few effects, omitting timers.
json earlier_step(const Step& step, const trace::Trace& run) {
  constexpr std::size_t max_effects = 2;
  std::vector<std::string> effects;
  for (const std::uint64_t number : step.effects) {
    const Event& effect = run.events[number - 1];
    if (effect.kind == Kind::set_timer || effect.kind == Kind::cancel_timer) continue;
    effects.push_back(sentence(effect, short_text));
  }

  if (effects.size() > max_effects) {
    effects.resize(max_effects);
    effects.emplace_back("...");
  }
  return {{"event", sentence(run.events[step.number - 1], short_text)}, {"effects", effects}};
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
  std::vector<std::string> effects;
  for (const std::uint64_t number : step.effects)
    effects.push_back(sentence(run.events[number - 1]));

  std::string changes;
  for (const trace::Change& change : trace::changes(step.before, event.state)) {
    changes += (changes.empty() ? "" : "; ") + to_string(change);
  }
  return templates.render(
      "answer.html",
      {{"node", actor_of(event)}, {"effects", effects}, {"changes", shortened(changes)}});
}

std::string to_html(const markdown::Node& node) {
  std::string content = xml_escaped(node.literal);
  for (const markdown::Node& child : node.children) content += to_html(child);

  const auto inside = [&](std::string_view tag) {
    return fmt::format("<{0}>{1}</{0}>", tag, content);
  };
  switch (node.kind) {
    case markdown::Kind::list:
      return inside("ul");
    case markdown::Kind::item:
      return inside("li");
    case markdown::Kind::code:
    case markdown::Kind::fenced_code:
      return inside("code");
    case markdown::Kind::emphasis:
      return inside("em");
    case markdown::Kind::strong:
      return inside("b");
    case markdown::Kind::line_break:
      return " ";
    default:
      return content;
  }
}

/// Converts a claim or a rule. Links become their text, and HTML is shown rather than obeyed.
std::string from_markdown(const std::string& text) {
  return to_html(markdown::parse(text));
}

/// Returns a list of the cited rules, each followed by its tolerances.
std::string rules_of(const Question& question, const std::filesystem::path& root) {
  std::string items;
  for (const std::string& number : question.rules) items += lab::find_rule(root, number).text;
  return from_markdown(items);
}

}  // namespace

Question question_about(const Excerpt& excerpt, trace::Trace run, const lab::TestResult& test) {
  const Event event = run.events[excerpt.step.number - 1];
  json data = {{"earlier", nullptr},
               {"node", actor_of(event)},
               {"is_restart", event.kind == Kind::start},
               {"state", shortened(view::brief_json(excerpt.step.before))},
               {"event", sentence(event)},
               {"question", question_for(excerpt.topic)}};
  for (const Step& step : excerpt.earlier) data["earlier"].push_back(earlier_step(step, run));

  Question question{test.part, "", answer(excerpt.step, run), test.claim, test.claimed_rules};
  data["picture"] = picture(excerpt, std::move(run));
  question.html = templates.render("question.html", data);
  return question;
}

std::string sheet(const std::string& title, const std::vector<Question>& questions, Answers answers,
                  const std::filesystem::path& root) {
  json sections;
  for (const Question& question : questions) {
    sections.push_back({{"number", sections.size() + 1},
                        {"part", question.part},
                        {"key", fmt::format("{:x}", mix(0, question.html))},
                        {"question", question.html},
                        {"answer", question.answer},
                        {"claim", from_markdown(question.claim)},
                        {"rules", rules_of(question, root)}});
  }

  return templates.render("sheet.html", {{"title", title},
                                         {"questions", sections},
                                         {"has_answers", answers != Answers::none},
                                         {"is_practice", answers == Answers::folded},
                                         {"is_open", answers == Answers::shown}});
}

}  // namespace octet::quiz
