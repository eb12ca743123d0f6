#include "tools/shared/submission/classes.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "runtime/temporary_folder.h"
#include "tools/shared/building/compiler_errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/parts.h"

namespace octet::lab {
namespace {

// In this sample, the handler for message M3 is broken on line 3, the one for M4 on line 4, and so
// on. The messages Right and Ignored are handled correctly.
constexpr auto wrong_handlers = R"(#include "protocol.h"
namespace octet::sample { struct Server : Base {
  void on(M3&, NodeId, Context&);
  void on(const M4&, Context&);
  void on(const M5&, Context&, NodeId);
  void on(const M6&, int, Context&);
  void on(const M7&, NodeId, Context&) const;
  void on(const M8&, NodeId, const Context&);
  void on(const M9&, NodeId, Context);
  void on(NodeId, const M10&, Context&);
  static void on(Right, const NodeId&, Context&);
  void on(const Right&, Context&);
  void on(const auto&, NodeId, Context&) {}
};
auto node = make_node(Server());
void nest(Server& server, octet::Context<Protocol>& ctx) { inside(server, ctx, Protocol::Timer()); }
})";

constexpr auto their_protocol = R"(#include "runtime/inside.h"
#include "runtime/type_erasure/erased_node.h"
namespace octet::sample {
struct M3 {}; struct M4 {}; struct M5 {}; struct M6 {}; struct M7 {}; struct M8 {}; struct M9 {};
struct M10 {}; struct Right {}; struct Ignored {}; struct Forgotten {};
struct Protocol : ProtocolDefaults {
  using Message = std::variant<M3, M4, M5, M6, M7, M8, M9, M10, Right, Ignored>;
  using Timer = std::variant<Forgotten>;
};
using Context = octet::Context<Protocol>;
struct Base {
  using Protocol = sample::Protocol;
  void start(std::span<const Protocol::Record>, Context&);
  int view() const;
  bool operator==(const Base&) const;
  void serialize(auto&) {}
}; })";

TEST(Classes, EachWrongHandlerIsOneSentenceAtItsLine) {
  const TemporaryFolder root;
  write_with_folders(root.path() / "starter/server.cc", wrong_handlers);
  write_with_folders(root.path() / "starter/protocol.h", their_protocol);

  constexpr auto sentence =
      "starter/server.cc:{}: Server needs the public handler void on(const {}&, {}Context& ctx)";
  std::multiset<std::string> expected{fmt::format(sentence, 2, "Forgotten", "")};
  for (int line = 3; line <= 10; ++line) {
    expected.insert(fmt::format(sentence, line, fmt::format("M{}", line), "NodeId from, "));
  }

  for (const char* const compiler : {OCTET_COMPILER, "c++"}) {
    CompilerErrors errors(root.path());
    run_lines({compiler, "-std=c++23", "-fsyntax-only", "-I", OCTET_ROOT,
               root.path() / "starter/server.cc"},
              [&](std::string_view line) { errors.read(line); });

    const SolutionFiles files = read_sources(root.path() / "starter");
    std::multiset<std::string> found;
    for (const CompilerError& each : errors.all()) {
      const std::string sentence_of_ours = each.message.substr(each.message.find("Server"));
      found.insert("starter/" + find_named_class(files, each.message).value() + ": " +
                   sentence_of_ours);
    }
    ASSERT_EQ(found, expected) << compiler;
  }
}

TEST(Classes, NamesTheMembersThatSerializeLacks) {
  const std::string header = R"(class Raft {
     public:
      using View = int;
      template <class Archive> void serialize(Archive& archive) { archive(term_ /*, votes_ */); }
      static constexpr int max = 3;
      Config config_;
      Term term_{};
      std::map<NodeId, bool> votes_;
      int round_ = 0;
    };)";
  const std::string source = "Raft::Raft(Config config) : config_(config), round_(0) {}";
  EXPECT_EQ(unlisted_members({{"raft.h", header}, {"raft.cc", source}}),
            (std::map<std::string, std::string>{
                {"Raft", "raft.h:4: serialize() of Raft forgets a field: add votes_, round_"}}));

  for (std::size_t cut = 0; cut < header.size(); ++cut) {  // malformed input must not crash
    unlisted_members({{"a.h", header.substr(0, cut)}, {"b.h", std::string(header).erase(cut, 1)}});
  }
}

TEST(Classes, AStructHidesAnEnumOfAnotherPart) {
  const SolutionFiles api = {{"paxos.h", "enum class Ballot : int {};"}};
  const std::string node = "class Raft { Ballot ballot_; };";

  EXPECT_EQ(uninitialized_members({{"raft.h", node}}, api).size(), 1U);
  EXPECT_EQ(uninitialized_members({{"raft.h", "struct Ballot {};" + node}}, api).size(), 0U);
}

TEST(Classes, BlamesNoMemberOfAStarter) {
  for (const auto& stage : std::filesystem::directory_iterator(OCTET_ROOT)) {
    EXPECT_TRUE(unlisted_members(read_sources(stage.path() / "starter")).empty()) << stage;
  }
}

}  // namespace
}  // namespace octet::lab
