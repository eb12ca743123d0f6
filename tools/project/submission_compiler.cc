#include "tools/project/submission_compiler.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <fstream>
#include <regex>
#include <sstream>
#include <utility>

#include "runtime/untrusted_text.h"
#include "tools/jail/jail.h"
#include "tools/project/build.h"
#include "tools/project/compiler_errors.h"
#include "tools/project/errors.h"
#include "tools/project/files.h"
#include "tools/project/sealed.h"
#include "tools/project/shell_word.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

constexpr const char* optimised = "-O1";  // otherwise grading takes twice as long
constexpr auto longest_compilation = std::chrono::minutes(30);  // the last resort
constexpr int max_objects_mb = 200;                             // of a submission

/// What a submission can do to its compiler, and how the compiler's output shows it.
struct Excess {
  std::string_view sign;
  const char* what;
};
constexpr const char* too_large = "the program has more than 200 MB";
constexpr Excess excesses[] = {
    {"CPU time limit exceeded", "the compiler needs more than 2 minutes"},
    {"out of memory allocating", "the compiler needs more than 4 GB of memory"},
    {"memory exhausted", "the compiler needs more than 4 GB of memory"},
    {"File size limit exceeded", too_large},
    {"MB of output", "the compiler reports mistakes without end"},
    {"Assembler messages:", "the assembler refuses a part of it"},
};

int compilers_at_a_time() {
  const char* const jobs = std::getenv("CMAKE_BUILD_PARALLEL_LEVEL");  // the launcher sets it
  return std::max(1, jobs == nullptr ? 1 : std::atoi(jobs));
}

void replace_all(std::string& text, const std::string& old, const std::string& fresh) {
  for (std::size_t at = 0; (at = text.find(old, at)) != std::string::npos; at += fresh.size()) {
    text.replace(at, old.size(), fresh);
  }
}

/// The word after an option of a command, without quotes. Empty if it has no such option.
std::string word_after(const std::string& command, const std::string& option) {
  std::size_t begin = command.find(option);
  if (begin == std::string::npos) return {};
  begin += option.size();
  const bool is_quoted = command[begin] == '"';
  if (is_quoted) ++begin;
  return command.substr(begin, command.find(is_quoted ? '"' : ' ', begin) - begin);
}

/// Whether this tree has our solutions of the earlier stages that the stage uses. Otherwise a
/// solution uses the student's.
bool has_references(const Project& project, const StageFolder& stage) {
  return !stage.uses.empty() && std::ranges::all_of(stage.uses, [&](const std::string& part) {
    return fs::is_directory(project.stage(part.substr(0, 1)).folder / name_of(Whose::reference));
  });
}

/// What a solution may include: runtime/, each api/, and the parts of earlier stages that it uses.
std::vector<std::string> given_folders(const Project& project, const StageFolder& stage) {
  const Whose whose = has_references(project, stage) ? Whose::reference : Whose::starter;
  std::vector<std::string> folders = {
      project.root() / "runtime", build_folder(project, "dev") / stage.folder.filename() / "seam"};
  for (const StageFolder& other : project.stages()) {
    folders.push_back(other.folder / "api");
    for (const Part& part : other.compiled_parts()) {
      if (std::ranges::count(stage.uses, part.id) == 0) continue;
      folders.push_back(other.folder / name_of(whose) / part.folder);
    }
  }
  return folders;
}

/// How much the objects in a folder may still grow together.
int megabytes_left(const fs::path& folder) {
  std::uintmax_t size = 0;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    if (entry.path().extension() == ".o") size += entry.file_size();
  }
  const int left = max_objects_mb - static_cast<int>(size >> 20);
  if (left <= 0) throw TooExpensive(fmt::format("does not compile: {}", too_large));
  return left;
}

/// One of the compilers that may run at a time.
class Place {
 public:
  explicit Place(std::counting_semaphore<>& all) : all_(all) { all_.acquire(); }
  ~Place() { all_.release(); }
  Place(const Place&) = delete;
  Place& operator=(const Place&) = delete;

 private:
  std::counting_semaphore<>& all_;
};

}  // namespace

SubmissionCompiler::SubmissionCompiler(const Project& project, const StageFolder& stage,
                                       bool is_sealed)
    : stage_(stage),
      build_(build_folder(project, "dev")),
      readable_(given_folders(project, stage)),
      compilers_(compilers_at_a_time()) {
  std::string target = grader_target(stage, Whose::starter, "", has_references(project, stage));
  if (is_sealed) {
    judge_ = build_ / stage.folder.filename() / fmt::format("grade_{}_judge", stage.number);
    replace_all(target, "grade_", "worker_");
  }
  readable_.push_back(headers_.path());
  build(project, {.target = "octet_jail", .folder = "tools/jail/", .whose = "the jail"});
  read_commands(target);
  read_link();
  build_what_is_given(project);
  parse_headers_once();
  check_machine();
}

/// Ninja prints the commands that make a target. The last one links it.
void SubmissionCompiler::read_commands(const std::string& target) {
  const std::string objects = "/stage" + target.substr(target.find('_') + 1) + ".dir/";
  std::istringstream commands(capture({"ninja", "-C", build_, "-t", "commands", target}).output);
  const std::string starter = (stage_.folder / "starter").string() + "/";
  const std::string seam = (build_ / stage_.folder.filename() / "seam").string() + "/";
  for (std::string command; std::getline(commands, command); link_ = command) {
    const std::string object = word_after(command, " -o ");
    const std::string source = word_after(command, " -c ");
    const bool is_seam = source.starts_with(seam);
    if (object.find(objects) == std::string::npos) continue;
    if (!is_seam && !source.starts_with(starter)) continue;  // of an earlier stage
    const std::string options = command.substr(0, command.find(" -MD "));
    if (is_seam) seam_.push_back({source, options});
    if (!is_seam) options_ = options;
    replaced_.insert(object);
  }
  if (options_.empty() || replaced_.count(word_after(link_, " -o ")) != 0) {
    throw Failure("cannot read the build's commands: remove build/ and run this again");
  }
}

/// Notes what the link needs besides the submission, relative to the build.
void SubmissionCompiler::read_link() {
  std::istringstream words(link_);
  for (std::string word; words >> word;) {
    const bool is_input = word.ends_with(".o") || word.ends_with(".a");
    const bool is_of_build = !word.starts_with('/') && !word.starts_with('-');
    if (is_input && is_of_build && !replaced_.contains(word)) linked_.push_back(word);
  }
}

/// Builds what the link needs besides the submission. The starter itself need not compile.
void SubmissionCompiler::build_what_is_given(const Project& project) const {
  BuildRequest request{.target = judge_.empty() ? fmt::format("grader{}", stage_.number)
                                                : judge_.filename().string(),
                       .whose = "the grader"};
  request.files = linked_;
  build(project, request);
}

/// Precompiles the headers that the starter and the seam include and that no student can change.
void SubmissionCompiler::parse_headers_once() {
  static const std::regex given(R"(^#include (<.*>|"(runtime|stage\d-[a-z-]+/api)/.*").*)");
  std::set<std::string> includes;
  for (const fs::path& folder : {stage_.folder / "starter", stage_.folder / "api/seam"}) {
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder)) {
      std::ifstream in(entry.path());
      for (std::string line; std::getline(in, line);) {
        if (std::regex_match(line, given)) includes.insert(line + '\n');
      }
    }
  }
  std::string text;
  for (const std::string& include : includes) text += include;
  const fs::path header = headers_.path() / "given.h";
  write_with_folders(header, text);
  const std::string said = run(in_build(fmt::format("{0} {2} -x c++-header -o '{1}.gch' -c '{1}'",
                                                    options_, header.string(), optimised)),
                               stage_.folder / "starter");
  if (!said.empty()) throw Failure("cannot compile the given headers: " + said);
}

/// Compiles and links an empty solution. Otherwise a compiler or a linker that does not work in the
/// jail would look like a mistake of every student.
void SubmissionCompiler::check_machine() const {
  const TemporaryFolder around;  // a jail may open the folder around its own
  const fs::path folder = around.path() / "empty";
  fs::create_directory(folder);
  const std::string object = shell_word(folder / "empty.o");
  const Command steps[] = {
      in_jail(fmt::format("{} -o {} -x c++ -c /dev/null", options_, object), folder, readable_),
      linker(object + " -Wl,--unresolved-symbols=ignore-all", folder)};
  for (const Command& step : steps) {
    const Captured ran = capture(step);
    if (ran.status == 0) continue;
    throw Failure(fmt::format("this machine cannot build even an empty submission (status {}): {}",
                              ran.status, printable(ran.output.substr(0, 500))));
  }
}

Command SubmissionCompiler::compile(const SolutionFiles& files,
                                    const std::set<std::string>& perhaps_replaced,
                                    const fs::path& folder) const {
  try {
    return compile(files, folder / "all");
  } catch (const TooExpensive&) {
    throw;
  } catch (const DoesNotCompile&) {
    SolutionFiles own = files;
    for (const std::string& file : perhaps_replaced) own.erase(file);
    try {
      if (own.size() < files.size()) return compile(own, folder / "handed-in");
    } catch (const DoesNotCompile&) {  // the first mistake says more
    }
    throw;
  }
}

Command SubmissionCompiler::compile(const SolutionFiles& files, const fs::path& folder) const {
  const fs::path solution = folder / "solution";
  for (const auto& [name, text] : files) write_with_folders(solution / name, text);
  const std::vector<Source> sources = sources_of(files, solution);
  const Place place(compilers_);
  if (!compile_as_one(sources, folder)) compile_one_by_one(sources, folder);
  link(folder);
  const fs::path program = folder / "program";
  return judge_.empty() ? Command{program} : sealed_grader(stage_, judge_, program);
}

void SubmissionCompiler::link(const fs::path& folder) const {
  std::string objects;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    if (entry.path().extension() == ".o") objects += entry.path().string() + " ";
  }
  const std::string problem = run(linker(objects, folder), folder / "solution");
  if (!problem.empty()) throw DoesNotCompile("does not compile: " + problem);
}

/// The command that links a program in the folder, with `objects` in place of the starter's.
Command SubmissionCompiler::linker(std::string objects, const fs::path& folder) const {
  std::istringstream words(link_);
  std::string command;
  for (std::string word; words >> word;) {
    if (replaced_.contains(word)) word = std::exchange(objects, "");
    command += word + " ";
  }
  replace_all(command, " -o " + word_after(link_, " -o ") + " ",
              " -o " + (folder / "program").string() + " ");
  // Not the whole build, which has the tests: where the machine hides no files, a jail opens what
  // it shows to every user.
  std::vector<std::string> readable;
  for (const std::string& file : linked_) readable.push_back(build_ / file);
  return in_jail(command, folder, readable);
}

/// The build compiles the files in the folders of the parts.
std::vector<SubmissionCompiler::Source> SubmissionCompiler::sources_of(
    const SolutionFiles& files, const fs::path& solution) const {
  std::vector<Source> sources;
  for (const auto& [name, text] : files) {
    const fs::path file = name;
    const fs::path folder = file.parent_path();
    const bool is_of_part = std::ranges::any_of(stage_.compiled_parts(), [&](const Part& part) {
      return folder == part.folder || (part.has_folders && folder.parent_path() == part.folder);
    });
    if (is_of_part && file.extension() == ".cc") sources.push_back({solution / file, options_});
  }
  sources.insert(sources.end(), seam_.begin(), seam_.end());
  // Messages name the files as the student knows them.
  const std::string starter = stage_.folder / "starter";
  const std::string in_tree = stage_.folder.filename() / "starter";
  for (Source& source : sources) {
    replace_all(source.options, "-idirafter" + starter, "-idirafter" + solution.string());
    source.options += fmt::format(" '-fmacro-prefix-map={0}={1}' '-fdebug-prefix-map={0}={2}'",
                                  solution.string(), in_tree, starter);
  }
  return sources;
}

/// Compiles all files as one, which takes a third of the time. False if they do not fit together,
/// as when two define a function with one name. An unused function is a sign of that, too: an
/// overload in another file may have taken its calls.
bool SubmissionCompiler::compile_as_one(const std::vector<Source>& sources,
                                        const fs::path& folder) const {
  std::string all;
  for (const Source& source : sources) all += fmt::format("#include \"{}\"\n", source.file);
  const fs::path file = folder / "solution.cc";
  write_with_folders(file, all);
  const std::string command =
      fmt::format("{} {} -Werror=unused-function -include '{}' -o '{}' -c '{}'",
                  sources.front().options, optimised, (headers_.path() / "given.h").string(),
                  (folder / "solution.o").string(), file.string());
  return run(in_jail(command, folder, readable_), folder / "solution").empty();
}

void SubmissionCompiler::compile_one_by_one(const std::vector<Source>& sources,
                                            const fs::path& folder) const {
  const auto deadline = std::chrono::steady_clock::now() + longest_compilation;
  int number = 0;
  for (const Source& source : sources) {
    if (std::chrono::steady_clock::now() > deadline) {
      throw TooExpensive("does not compile within half an hour");
    }
    const fs::path object = folder / fmt::format("{}.o", number++);
    const std::string command =
        fmt::format("{} -o '{}' -c {}", source.options, object.string(), shell_word(source.file));
    const std::string problem = run(in_jail(command, folder, readable_), folder / "solution");
    if (!problem.empty()) throw DoesNotCompile("does not compile: " + problem);
  }
}

/// A command of the build that reads no source of a student.
Command SubmissionCompiler::in_build(const std::string& command) const {
  return {"env", "-C", build_, "CCACHE_DISABLE=1", "sh", "-c", command};
}

/// A command of the build that sees only the submission in `folder` and what is readable.
Command SubmissionCompiler::in_jail(const std::string& command, const fs::path& folder,
                                    const std::vector<std::string>& readable) const {
  return jail::jailed({"sh", "-c", command}, {.readable = readable,
                                              .writable = {folder},
                                              .folder = build_,
                                              .environment = {"CCACHE_DISABLE=1"},
                                              .processes = true,
                                              .max_memory_mb = 4096,
                                              .max_file_mb = megabytes_left(folder),
                                              .max_output_mb = 4,
                                              .max_cpu_seconds = 120,
                                              .max_wall_seconds = 7200,
                                              .or_weaker = !jail::weakness().empty(),
                                              .quiet = true});
}

/// Runs a command of the build. Returns the first mistake that it reports, or nothing. Throws
/// DoesNotCompile if another attempt would only take long again.
std::string SubmissionCompiler::run(const Command& command, const fs::path& solution) const {
  CompilerErrors errors(solution);
  const char* excess = nullptr;
  bool has_crashed = false;
  const int status = run_lines(command, [&](std::string_view line) {
    errors.read(line);
    for (const auto& [sign, what] : excesses) {
      if (line.find(sign) != std::string_view::npos) excess = what;
    }
    has_crashed |= line.find("internal compiler error") != std::string_view::npos;
  });
  if (status == 0) return {};
  if (excess != nullptr) throw TooExpensive(fmt::format("does not compile: {}", excess));
  if (errors.all().empty()) {  // otherwise a student may have written the signs below
    if (errors.machine_is_full()) {
      throw Failure("this machine has too little memory or disk space to compile");
    }
    if (has_crashed) return "the compiler crashes";
    if (status == 1) return "the compiler or the linker refuses it";
    throw Failure("the compiler was stopped");
  }
  const CompilerError& first = errors.all().front();
  for (const Part& part : stage_.compiled_parts()) {
    const auto place = errors.first_place(part.folder + "/");
    if (place) return printable_line(fmt::format("{}: {}", *place, first.message));
  }
  return printable_line(first.message);
}

}  // namespace octet::lab
