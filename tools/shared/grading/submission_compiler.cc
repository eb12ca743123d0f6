#include "tools/shared/grading/submission_compiler.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <utility>

#include "runtime/parse.h"
#include "runtime/read_file.h"
#include "runtime/text/shell_quote.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/building/build.h"
#include "tools/shared/building/error_report.h"
#include "tools/shared/files/files.h"
#include "tools/shared/grading/compiler_run.h"
#include "tools/shared/grading/given_files.h"
#include "tools/shared/grading/sealed.h"
#include "tools/shared/jail/jail.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

constexpr auto compile_timeout = std::chrono::minutes(30);  // last resort
constexpr int max_objects_mb = 200;                         // per submission

// The limits of one compiler run, which `limit_messages` quotes.
constexpr int max_compiler_memory_mb = 4096;
constexpr int max_compiler_cpu_seconds = 120;
constexpr int max_compiler_output_mb = 4;
constexpr int max_compiler_wall_seconds = 7200;  // generous, since the machine may be overloaded

void replace_all(std::string& text, const std::string& old, const std::string& replacement) {
  for (std::size_t at = 0; (at = text.find(old, at)) != std::string::npos;
       at += replacement.size()) {
    text.replace(at, old.size(), replacement);
  }
}

/// Returns the unquoted argument of `option` in a command, or "" if the option is absent.
std::string word_after(const std::string& command, const std::string& option) {
  std::size_t begin = command.find(option);
  if (begin == std::string::npos) return {};
  begin += option.size();
  const bool is_quoted = command[begin] == '"';
  if (is_quoted) ++begin;
  return command.substr(begin, command.find(is_quoted ? '"' : ' ', begin) - begin);
}

bool is_stopped_from_outside(int status) {
  constexpr int no_jail = 125;
  constexpr int statuses[] = {no_jail, 128 + SIGINT, 128 + SIGTERM, 128 + SIGKILL};
  return std::ranges::contains(statuses, status);
}

/// Returns the remaining size budget for a folder's object files, throwing if it is exhausted.
int megabytes_left(const fs::path& folder) {
  std::uintmax_t size = 0;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    if (entry.path().extension() == ".o") size += entry.file_size();
  }
  const int left = max_objects_mb - static_cast<int>(size >> 20);
  if (left <= 0) throw CompileLimitExceeded(fmt::format("does not compile: {}", too_large));
  return left;
}

/// `location` is either empty or a line of the solution, such as "echo/codec.cc:7".
CompileProblem problem_at(const std::string& location, const std::string& message) {
  const std::string line = location.empty() ? message : location + ": " + message;
  return {.message = "does not compile: " + printable_line(line),
          .folder = location.substr(0, location.find('/'))};
}

void check_executable(const fs::path& folder) {
  struct statvfs file_system{};
  if (statvfs(folder.c_str(), &file_system) != 0 || (file_system.f_flag & ST_NOEXEC) == 0) return;
  throw NoResult(
      fmt::format("{} is mounted noexec; set TMPDIR to a folder in which programs can run",
                  folder.parent_path().string()));
}

/// Returns the target in whose link command a submission takes the starter's place.
std::string starter_program(const Project& project, const StageFolder& stage, bool is_sealed) {
  const bool on_reference = has_earlier_references(project, stage);
  return is_sealed ? worker_target(stage, SolutionKind::starter, on_reference)
                   : grader_target(stage, SolutionKind::starter, "", on_reference);
}

/// Scope guard that holds one of the compiler slots.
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
      is_sealed_(is_sealed),
      on_reference_(has_earlier_references(project, stage)),
      readable_(given_files(project, stage)),
      compilers_(build_jobs()) {
  check_executable(programs_.path());
  link_or_copy(build_given(project, stage, is_sealed), programs_.path() / "grader");
  if (is_sealed) {
    for (const Part& part : stage.parts) {
      link_or_copy(build_ / stage.folder.filename() / (judge_target(stage) + "." + part.id),
                   programs_.path() / ("grader." + part.id));
    }
  }

  read_commands(project, starter_program(project, stage, is_sealed));
  check_machine();
}

fs::path SubmissionCompiler::build_given(const Project& project, const StageFolder& stage,
                                         bool is_sealed) {
  const std::string program = starter_program(project, stage, is_sealed);
  BuildRequest given{.target = "octet_jail", .owner = "the grader", .title = "the grader"};
  given.files = {header_target(stage), runner_target(stage)};
  for (const Part& part : stage.parts) {
    given.files.push_back(fmt::format("{}.{}.given", program, part.id));
    if (is_sealed) given.files.push_back(judge_target(stage) + "." + part.id);
  }

  build(project, given);  // the starter itself need not compile
  return build_folder(project, "dev") / stage.folder.filename() / runner_target(stage);
}

void SubmissionCompiler::read_commands(const Project& project, const std::string& given_program) {
  const std::string starter =
      fmt::format("stage{}_starter{}", stage_.number, on_reference_ ? "_on_reference" : "");
  for (const std::string& command : build_commands(project, starter)) {
    const std::string source = word_after(command, " -c ");
    for (const Part& part : stage_.compiled_parts()) {
      const std::string objects = fmt::format("/{}.{}.dir/", starter, part.folder);
      if (source.empty() || !command.contains(objects)) continue;
      options_ = command.substr(0, command.find(" -MD "));
      if (source.starts_with((stage_.folder / "api/").string()))
        adapters_.emplace(part.folder, source);
    }
  }

  for (const Part& part : stage_.parts) {
    Link& link = links_[part.id];
    const std::string target = fmt::format("{}.{}.given", given_program, part.id);
    link.words = split_at_spaces(build_commands(project, target).back());
    for (const std::string& word : link.words) {
      const bool is_of_build = !word.starts_with('/') && !word.starts_with('-');
      if (is_of_build && (word.ends_with(".o") || word.ends_with(".a")))
        link.inputs.push_back(word);
    }
  }
}

/// Builds an empty solution, so that we don't blame students for a toolchain that fails in the
/// jail.
void SubmissionCompiler::check_machine() const {
  const TemporaryFolder parent;  // the jail can change its parent folder's permissions
  const fs::path folder = parent.path() / "empty";
  fs::create_directory(folder);

  const std::string object = shell_quote(folder / "empty.o");
  const Command steps[] = {compiler(fmt::format("-o {} -x c++ -c /dev/null", object), folder),
                           linker(stage_.parts.front(), object, folder)};
  for (const Command& step : steps) {
    const Captured ran = capture(step);
    if (ran.status == 0) continue;
    throw NoResult(fmt::format("this machine cannot build even an empty submission (status {}): {}",
                               ran.status, printable(ran.output.substr(0, 500))));
  }
}

CompiledSubmission SubmissionCompiler::compile(const SolutionFiles& files,
                                               const std::set<std::string>& perhaps_replaced,
                                               const fs::path& folder, ObjectCache* cache) const {
  SolutionFiles own = files;
  for (const std::string& file : perhaps_replaced) own.erase(file);
  std::vector<const SolutionFiles*> attempts = {&files};
  if (own.size() < files.size()) attempts.push_back(&own);

  fs::path best;
  Problems fewest;
  for (const SolutionFiles* const attempt : attempts) {
    const fs::path inner = folder / (attempt == &files ? "all" : "handed-in");
    try {
      Problems problems = make_programs(*attempt, inner, cache);
      if (!best.empty() && problems.size() >= fewest.size()) continue;
      best = inner;
      fewest = std::move(problems);
      if (fewest.empty()) break;
    } catch (const CompileLimitExceeded&) {
      if (best.empty() || fewest.size() == stage_.parts.size()) throw;
    }
  }
  if (fewest.size() == stage_.parts.size()) throw NoPartCompiles(fewest.begin()->second);

  if (!is_sealed_) fs::create_symlink(programs_.path() / "grader", best / "grader");
  Command grader = is_sealed_
                       ? sealed_grader(stage_, programs_.path() / "grader", best / "worker.PART")
                       : Command{best / "grader"};
  if (on_reference_) grader.emplace_back("--on-reference");

  BrokenParts broken;
  for (const auto& [id, problem] : fewest) broken[id] = problem.message;
  add_findings(grader, broken, files, "");
  if (fewest.empty()) return {grader};
  return {grader, fewest.begin()->second};
}

/// Builds folder/grader.ID or folder/worker.ID for each part that compiles.
SubmissionCompiler::Problems SubmissionCompiler::make_programs(const SolutionFiles& files,
                                                               const fs::path& folder,
                                                               ObjectCache* cache) const {
  for (const auto& [name, text] : files) write_with_folders(folder / "solution" / name, text);

  const Permit permit(compilers_);
  std::map<std::string, Compiled> compiled;
  Problems problems;
  for (const Part& part : stage_.parts) {
    Compiled all;
    for (const std::string& name : part.links) {
      const std::vector<Part> own = stage_.compiled_parts();
      const auto linked = std::ranges::find(own, name, &Part::folder);
      if (linked == own.end() || all.problem) continue;
      if (!compiled.contains(name)) compiled[name] = compile_folder(*linked, files, folder, cache);
      all = {all.objects + compiled[name].objects, compiled[name].problem};
    }

    if (!all.problem) all.problem = run(linker(part, all.objects, folder), folder / "solution");
    if (all.problem) problems[part.id] = *all.problem;
  }
  return problems;
}

/// Compiles the same files as the regular build does for this part, in the same order.
SubmissionCompiler::Compiled SubmissionCompiler::compile_folder(const Part& part,
                                                                const SolutionFiles& files,
                                                                const fs::path& folder,
                                                                ObjectCache* cache) const {
  std::vector<std::string> sources;  // the student's are relative to her solution
  for (const auto& [name, text] : files) {
    const fs::path parent = fs::path(name).parent_path();
    const bool is_of_part =
        parent == part.folder || (part.has_folders && parent.parent_path() == part.folder);
    if (is_of_part && name.ends_with(".cc")) sources.push_back(name);
  }
  for (const auto& [name, file] : adapters_) {
    if (name == part.folder) sources.push_back(file);
  }

  const auto deadline = std::chrono::steady_clock::now() + compile_timeout;
  Compiled compiled;
  for (std::size_t i = 0; i < sources.size() && !compiled.problem; ++i) {
    if (std::chrono::steady_clock::now() > deadline) {
      throw CompileLimitExceeded("does not compile within half an hour");
    }

    const fs::path object = folder / fmt::format("{}{}.o", part.id, i);
    compiled.objects += shell_quote(object) + " ";
    if (cache != nullptr && cache->restore(sources[i], files, object)) continue;

    const fs::path dependencies = fs::path(object).replace_extension(".d");
    const std::string arguments =
        fmt::format("-MD -MF {} -o {} -c {}", shell_quote(dependencies), shell_quote(object),
                    shell_quote(folder / "solution" / sources[i]));
    compiled.problem = run(compiler(arguments, folder), folder / "solution");
    if (cache != nullptr && !compiled.problem)
      cache->save(sources[i], files, object, read_file(dependencies));
  }
  return compiled;
}

/// Returns the jailed compile command for the solution in `folder`.
Command SubmissionCompiler::compiler(const std::string& arguments, const fs::path& folder) const {
  const std::string solution = folder / "solution";
  const std::string starter = stage_.folder / "starter";
  const std::string in_tree = stage_.folder.filename() / "starter";
  std::string options = options_;
  replace_all(options, "-idirafter" + starter, "-idirafter" + solution);
  // Remap paths so that messages refer to starter/ rather than the temporary folder.
  options += fmt::format(" '-fmacro-prefix-map={0}={1}' '-fdebug-prefix-map={0}={2}' ", solution,
                         in_tree, starter);
  return in_jail(options + arguments, folder, readable_);
}

/// Returns the jailed link command for a part, with `objects` first as in the student's own build.
Command SubmissionCompiler::linker(const Part& part, const std::string& objects,
                                   const fs::path& folder) const {
  auto [words, inputs] = links_.at(part.id);
  const fs::path program = folder / ((is_sealed_ ? "worker." : "grader.") + part.id);
  *std::next(std::ranges::find(words, "-o")) = shell_quote(program);
  words.insert(std::ranges::find(words, inputs.front()), objects);
  // Expose just the link inputs. The build folder also contains the tests, and the jail makes
  // readable paths world-readable when namespaces are unavailable.
  for (std::string& file : inputs) file = build_ / file;
  return in_jail(fmt::format("{}", fmt::join(words, " ")), folder, inputs);
}

/// Jails a build command, with access to just the submission in `folder` and `readable`.
Command SubmissionCompiler::in_jail(const std::string& command, const fs::path& folder,
                                    const std::vector<std::string>& readable) const {
  return jail::jailed({"sh", "-c", command}, {.readable = readable,
                                              .writable = {folder},
                                              .folder = build_,
                                              .environment = {"TMPDIR=" + folder.string()},
                                              .processes = true,
                                              .max_memory_mb = max_compiler_memory_mb,
                                              .max_file_mb = megabytes_left(folder),
                                              .max_output_mb = max_compiler_output_mb,
                                              .max_cpu_seconds = max_compiler_cpu_seconds,
                                              .max_wall_seconds = max_compiler_wall_seconds,
                                              .best_effort = !jail::weakness().empty(),
                                              .quiet = true});
}

/// Runs a build command and returns the first error, if any. Throws CompileLimitExceeded if a limit
/// is reached, or NoResult if the machine is at fault. We blame the machine only when our own
/// measurements confirm it, since students can make the compiler print anything.
std::optional<CompileProblem> SubmissionCompiler::run(const Command& command,
                                                      const fs::path& solution) const {
  const long oom_kills_before = grading::oom_kills();
  CompilerRun ran(command, solution);
  for (int attempt = 1; ran.may_be_disturbed(); ++attempt) {
    check_machine();
    if (attempt == grading::max_attempts) break;
    ran = CompilerRun(command, solution);
  }

  if (ran.status == 0) return std::nullopt;
  if (ran.exceeded != nullptr)
    throw CompileLimitExceeded(fmt::format("does not compile: {}", ran.exceeded));
  if (fs::space(solution).available >> 20 < max_objects_mb) {
    throw NoResult("this machine has too little disk space to compile");
  }

  const CompilerErrors& errors = ran.errors;
  if (errors.all().empty()) {
    if (grading::oom_kills() > oom_kills_before)
      throw NoResult("this machine has too little memory to compile");
    if (is_stopped_from_outside(ran.status)) throw NoResult("the compiler was stopped");
    return problem_at(
        "", ran.has_crashed ? "the compiler crashes" : "the compiler or the linker refuses it");
  }

  const auto is_in_solution = [&](const std::string& location) {
    return std::ranges::any_of(stage_.compiled_parts(), [&](const Part& part) {
      return location.starts_with(part.folder + "/");
    });
  };
  const CompilerError& first = errors.all().front();
  const auto cause = find_cause(first, {is_in_solution, read_sources(solution)});
  return problem_at(cause.value_or(""), first.message);
}

}  // namespace octet::lab
