#include "runtime/html/templates.h"

#include <gtest/gtest.h>

namespace octet::html {
namespace {

std::string rendered(std::string_view text, const char* data) {
  const Templates templates{{{"page", text}, {"name", "<b>{{name}}</b>"}}};
  std::string page = templates.render("page", nlohmann::json::parse(data));
  page.pop_back();
  return page;
}

TEST(Templates, TextStaysText) {
  EXPECT_EQ(rendered("{{text}}", R"({"text": "<a href='{{text}}'>\u001b"})"),
            "&lt;a href=&#39;{{text}}&#39;&gt;\\x1b");
  EXPECT_EQ(rendered("{{&svg}}", R"({"svg": "<svg>{{svg}}"})"), "<svg>{{svg}}");
}

TEST(Templates, NumbersAreShort) {
  EXPECT_EQ(rendered("{{a}} {{b}} {{c}}", R"({"a": 20.0, "b": 7.25, "c": 0})"), "20 7.25 0");
}

TEST(Templates, ASectionRepeatsAndSeesOuterNames) {
  EXPECT_EQ(rendered("{{#all.0}}Who: {{/all.0}}{{#all}}{{>name}}{{end}}{{/all}}",
                     R"({"all": [{"name": "ann"}, {"name": "bob", "end": "."}], "end": ","})"),
            "Who: <b>ann</b>,<b>bob</b>.");
}

TEST(Templates, EmptyValuesAreFalse) {
  EXPECT_EQ(rendered("{{#all}}{{#x}}y{{/x}}{{^x}}n{{/x}}{{/all}}",
                     R"({"all": [{"x": null}, {"x": false}, {"x": 0}, {"x": ""}, {"x": []},
                                 {"x": "0"}, {"x": true}]})"),
            "nnnnnyy");
}

TEST(Templates, AMistakeIsNotSilent) {
  EXPECT_THROW(rendered("{{nmae}}", R"({"name": "ann"})"), std::logic_error);
  EXPECT_THROW(rendered("{{#name}}", R"({"name": "ann"})"), std::logic_error);
}

}  // namespace
}  // namespace octet::html
