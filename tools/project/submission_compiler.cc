#include "tools/project/submission_compiler.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <utility>

#include "runtime/untrusted_text.h"
#include "tools/jail/jail.h"
#include "tools/project/build.h"
#include "tools/project/compiler_errors.h"
#include "tools/project/errors.h"
#include "tools/project/files.h"
#include "tools/project/grader_program.h"
#include "tools/project/sealed.h"
#include "tools/project/shell_quote.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

constexpr auto compile_timeout = std::chrono::minutes(30);  // the last resort
constexpr int max_objects_mb = 200;                         // of a submission

/// What a submission can do to its compiler, and how the compiler's output shows it.
struct ExceededLimit {
  std::string_view pattern;
  const char* what;
};
constexpr const char* too_large = "the program has more than 200 MB";
constexpr ExceededLimit limit_messages[] = {
    {"CPU time limit exceeded", "the compiler needs more than 2 minutes"},
    {"out of memory allocating", "the compiler needs more than 4 GB of memory"},
    {"LLVM ERROR: out of memory", "the compiler needs more than 4 GB of memory"},
    {"memory exhausted", "the compiler needs more than 4 GB of memory"},
    {"File size limit exceeded", too_large},
    {"MB of output", "the compiler reports mistakes without end"},
};

int compile_jobs() {
  const char* const jobs = std::getenv("CMAKE_BUILD_PARALLEL_LEVEL");  // the launcher sets it
  return std::max(1, jobs == nullptr ? 1 : std::atoi(jobs));
}

void replace_all(std::string& text, const std::string& old, const std::string& replacement) {
  for (std::size_t at = 0; (at = text.find(old, at)) != std::string::npos;
       at += replacement.size()) {
    text.replace(at, old.size(), replacement);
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
    return fs::is_directory(project.stage(part.substr(0, 1)).folder /
                            name_of(SolutionKind::reference));
  });
}

std::string header_target(const StageFolder& stage) {
  return stage.nodes ? "header_nodes" : "header_sockets";
}

LinkCommand link_of_starter(const Project& project, const StageFolder& stage, bool is_sealed) {
  const bool on_reference = has_references(project, stage);
  const std::string target = is_sealed
                                 ? worker_target(stage, SolutionKind::starter, on_reference)
                                 : grader_target(stage, SolutionKind::starter, "", on_reference);
  return LinkCommand(project, stage, target).with_grader(grader_folders(stage, stage.parts));
}

/// What a solution may include: runtime/, each api/, its precompiled header, and the parts of
/// earlier stages that it uses.
std::vector<std::string> given_folders(const Project& project, const StageFolder& stage) {
  const SolutionKind kind =
      has_references(project, stage) ? SolutionKind::reference : SolutionKind::starter;
  std::vector<std::string> folders = {
      project.root() / "runtime", project.root() / "tools/cmake/headers",
      build_folder(project, "dev") / "checked",
      build_folder(project, "dev") / "CMakeFiles" / (header_target(stage) + ".dir")};
  for (const StageFolder& other : project.stages()) {
    folders.push_back(other.folder / "api");
    for (const Part& part : other.compiled_parts()) {
      if (std::ranges::count(stage.uses, part.id) == 0) continue;
      folders.push_back(other.folder / name_of(kind) / part.folder);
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
  if (left <= 0) throw CompileLimitExceeded(fmt::format("does not compile: {}", too_large));
  return left;
}

/// One of the compilers that may run at a time.
class Permit {
 public:
  explicit Permit(std::counting_semaphore<>& all) : all_(all) { all_.acquire(); }
  ~Permit() { all_.release(); }
  Permit(const Permit&) = delete;
  Permit& operator=(const Permit&) = delete;

 private:
  std::counting_semaphore<>& all_;
};

}  // namespace

SubmissionCompiler::SubmissionCompiler(const Project& project, const StageFolder& stage,
                                       bool is_sealed)
    : stage_(stage),
      build_(build_folder(project, "dev")),
      readable_(given_folders(project, stage)),
      link_(link_of_starter(project, stage, is_sealed)),
      compilers_(compile_jobs()) {
  read_commands(project);
  // The starter itself need not compile.
  BuildRequest given{.target = "octet_jail",
                     .files = link_.inputs(),
                     .owner = "the grader",
                     .title = "the grader"};
  given.files.push_back(header_target(stage));
  build(project, given);
  check_machine();
  if (is_sealed) build_judge(project, stage, stage.parts, judge_.emplace().path() / "judge");
}

/// Notes how the build compiles the parts of the starter, and removes them from the link.
void SubmissionCompiler::read_commands(const Project& project) {
  const std::vector<Part> parts = stage_.compiled_parts();
  Folders given;
  std::vector<std::string> objects;
  std::vector<std::string> folders;  // of these objects
  for (const auto& [folder, its_objects] : link_.solution_objects()) {
    if (std::ranges::count(parts, folder, &Part::folder) == 0) {
      given.insert(folder);
      continue;
    }
    objects.insert(objects.end(), its_objects.begin(), its_objects.end());
    folders.resize(objects.size(), folder);
  }
  link_ = link_.with_solution(given);
  const std::vector<std::string> commands = build_commands(project, objects);
  options_ = commands.front().substr(0, commands.front().find(" -MD "));
  for (std::size_t i = 0; i < commands.size(); ++i) {
    const std::string source = word_after(commands[i], " -c ");
    if (source.starts_with((stage_.folder / "api/").string()))
      adapters_[folders[i]].push_back(source);
  }
}

/// Compiles and links an empty solution. Otherwise a compiler or a linker that does not work in the
/// jail would look like a mistake of every student.
void SubmissionCompiler::check_machine() const {
  const TemporaryFolder parent;  // a jail may open the folder around its own
  const fs::path folder = parent.path() / "empty";
  fs::create_directory(folder);
  const std::string object = shell_quote(folder / "empty.o");
  const Command steps[] = {compiler(fmt::format("-o {} -x c++ -c /dev/null", object), folder),
                           linker(object + " -Wl,--unresolved-symbols=ignore-all", folder)};
  for (const Command& step : steps) {
    const Captured ran = capture(step);
    if (ran.status == 0) continue;
    throw NoResult(fmt::format("this machine cannot build even an empty submission (status {}): {}",
                               ran.status, printable(ran.output.substr(0, 500))));
  }
}

Command SubmissionCompiler::compile(const SolutionFiles& files,
                                    const std::set<std::string>& perhaps_replaced,
                                    const fs::path& folder) const {
  SolutionFiles own = files;
  for (const std::string& file : perhaps_replaced) own.erase(file);
  std::vector<const SolutionFiles*> attempts = {&files};
  if (own.size() < files.size()) attempts.push_back(&own);

  fs::path program;
  BrokenParts fewest;
  std::string first_error;
  for (const SolutionFiles* const attempt : attempts) {
    const fs::path inner = folder / (attempt == &files ? "all" : "handed-in");
    try {
      BrokenParts broken = make_program(*attempt, inner);
      if (!program.empty() && broken.size() >= fewest.size()) continue;
      program = inner / "program";
      fewest = std::move(broken);
      if (fewest.empty()) break;
    } catch (const CompileLimitExceeded&) {
      if (program.empty()) throw;
    } catch (const DoesNotCompile& compile_error) {
      if (first_error.empty()) first_error = compile_error.what();
    }
  }
  if (program.empty()) throw DoesNotCompile(first_error);
  Command grader =
      judge_ ? sealed_grader(stage_, judge_->path() / "judge", program) : Command{program};
  add_broken_parts(grader, fewest);
  add_unlisted_members(grader, files, "");
  return grader;
}

/// Makes folder/program.
BrokenParts SubmissionCompiler::make_program(const SolutionFiles& files,
                                             const fs::path& folder) const {
  const fs::path solution = folder / "solution";
  for (const auto& [name, text] : files) write_with_folders(solution / name, text);
  const Sources sources = sources_of(files, folder);
  const Permit permit(compilers_);
  if (compile_unity(sources, folder)) return {};
  const auto compiled = compile_one_by_one(sources, folder);
  const auto check = [](const std::string& problem) {
    if (!problem.empty()) throw DoesNotCompile("does not compile: " + problem);
  };
  return build_working_parts(stage_.parts, [&](const std::vector<Part>& parts) {
    const Folders needed = solution_folders(stage_, parts, files);
    std::string objects;
    for (const auto& [name, result] : compiled) {
      if (!needed.contains(name)) continue;
      check(result.problem);
      objects += result.objects;
    }
    check(run(linker(objects + find_duplicates, folder), solution));
    check(run(linker(objects, folder), solution));
  });
}

/// The files that the build would compile for the graded parts.
SubmissionCompiler::Sources SubmissionCompiler::sources_of(const SolutionFiles& files,
                                                           const fs::path& folder) const {
  const Folders needed = solution_folders(stage_, stage_.parts, files);
  Sources sources;
  for (const Part& part : stage_.compiled_parts()) {
    if (!needed.contains(part.folder)) continue;
    std::vector<std::string>& own = sources[part.folder];
    for (const auto& [name, text] : files) {
      const fs::path parent = fs::path(name).parent_path();
      const bool is_of_part =
          parent == part.folder || (part.has_folders && parent.parent_path() == part.folder);
      if (is_of_part && name.ends_with(".cc")) own.push_back(folder / "solution" / name);
    }
    if (adapters_.contains(part.folder))
      std::ranges::copy(adapters_.at(part.folder), std::back_inserter(own));
  }
  return sources;
}

/// Compiles all files as one, which takes a third of the time, and links them. False if they do not
/// fit together, as when two define a function with one name. An unused function is a sign of that,
/// too: an overload in another file may have taken its calls.
bool SubmissionCompiler::compile_unity(const Sources& sources, const fs::path& folder) const {
  std::string all;
  for (const auto& [name, files] : sources) {
    for (const std::string& file : files) all += fmt::format("#include \"{}\"\n", file);
  }
  write_with_folders(folder / "solution.cc", all);
  const std::string object = shell_quote(folder / "solution.o");
  const std::string arguments = fmt::format("-Werror=unused-function -o {} -c {}", object,
                                            shell_quote(folder / "solution.cc"));
  return run(compiler(arguments, folder), folder / "solution").empty() &&
         run(linker(object, folder), folder / "solution").empty();
}

std::map<std::string, SubmissionCompiler::Compiled> SubmissionCompiler::compile_one_by_one(
    const Sources& sources, const fs::path& folder) const {
  const auto deadline = std::chrono::steady_clock::now() + compile_timeout;
  std::map<std::string, Compiled> all;
  int number = 0;
  for (const auto& [name, files] : sources) {
    Compiled& compiled = all[name];
    for (const std::string& file : files) {
      if (std::chrono::steady_clock::now() > deadline) {
        throw CompileLimitExceeded("does not compile within half an hour");
      }
      const std::string object = shell_quote(folder / fmt::format("{}.o", number++));
      compiled.objects += object + " ";
      compiled.problem =
          run(compiler(fmt::format("-o {} -c {}", object, shell_quote(file)), folder),
              folder / "solution");
      if (!compiled.problem.empty()) break;
    }
  }
  return all;
}

/// The command that compiles a file of the solution in the folder.
Command SubmissionCompiler::compiler(const std::string& arguments, const fs::path& folder) const {
  const std::string solution = folder / "solution";
  const std::string starter = stage_.folder / "starter";
  const std::string in_tree = stage_.folder.filename() / "starter";
  std::string options = options_;
  replace_all(options, "-idirafter" + starter, "-idirafter" + solution);
  // Messages name the files as the student knows them.
  options += fmt::format(" '-fmacro-prefix-map={0}={1}' '-fdebug-prefix-map={0}={2}' ", solution,
                         in_tree, starter);
  return in_jail(options + arguments, folder, readable_);
}

/// The command that links a program in the folder, with `objects` in place of the starter's.
Command SubmissionCompiler::linker(const std::string& objects, const fs::path& folder) const {
  // Not the whole build, which has the tests: where the machine hides no files, a jail opens what
  // it shows to every user.
  std::vector<std::string> readable;
  for (const std::string& file : link_.inputs()) readable.push_back(build_ / file);
  return in_jail(link_.text(folder / "program", objects), folder, readable);
}

/// A command of the build that sees only the submission in `folder` and what is readable.
Command SubmissionCompiler::in_jail(const std::string& command, const fs::path& folder,
                                    const std::vector<std::string>& readable) const {
  return jail::jailed({"sh", "-c", command}, {.readable = readable,
                                              .writable = {folder},
                                              .folder = build_,
                                              .processes = true,
                                              .max_memory_mb = 4096,
                                              .max_file_mb = megabytes_left(folder),
                                              .max_output_mb = 4,
                                              .max_cpu_seconds = 120,
                                              .max_wall_seconds = 7200,
                                              .best_effort = !jail::weakness().empty(),
                                              .quiet = true});
}

/// Runs a command of the build. Returns the first mistake that it reports, or nothing. Throws
/// DoesNotCompile if another attempt would only take long again.
std::string SubmissionCompiler::run(const Command& command, const fs::path& solution) const {
  CompilerErrors errors(solution);
  const char* exceeded = nullptr;
  bool has_crashed = false;
  const int status = run_lines(command, [&](std::string_view line) {
    errors.read(line);
    for (const auto& [pattern, what] : limit_messages) {
      if (line.find(pattern) != std::string_view::npos) exceeded = what;
    }
    has_crashed |= line.find("internal compiler error") != std::string_view::npos ||
                   line.find("frontend command failed") != std::string_view::npos;
  });
  if (status == 0) return {};
  if (exceeded != nullptr)
    throw CompileLimitExceeded(fmt::format("does not compile: {}", exceeded));
  if (errors.all().empty()) {  // otherwise a student may have written the signs below
    if (errors.is_out_of_resources()) {
      throw NoResult("this machine has too little memory or disk space to compile");
    }
    if (has_crashed) return "the compiler crashes";
    if (status == 1) return "the compiler or the linker refuses it";
    throw NoResult("the compiler was stopped");
  }
  errors.locate_handlers("");
  const CompilerError& first = errors.all().front();
  for (const Part& part : stage_.compiled_parts()) {
    const auto location = errors.first_location(part.folder + "/");
    if (location) return printable_line(fmt::format("{}: {}", *location, first.message));
  }
  return printable_line(first.message);
}

}  // namespace octet::lab
