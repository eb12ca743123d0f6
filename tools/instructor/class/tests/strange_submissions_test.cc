#include <archive.h>
#include <archive_entry.h>
#include <gtest/gtest.h>

#include "runtime/random.h"
#include "tools/instructor/class/tests/term.h"

namespace octet::classroom {
namespace {

/// Draws a path from names that are special to us, to a shell or to the file system. Every third
/// path is padded to just under PATH_MAX, so that it fits in some folders but not in others.
std::string strange_path(Random& random) {
  const std::string names[] = {"1a",       "1a",  "1a.cc",  "starter",  "a.zip",
                               "@unit.cc", "-rf", "$(x) '", "\xff\x1b", std::string(300, 'n')};
  std::string path;
  for (auto depth = random.below(3); depth > 0; --depth)
    path += names[random.below(std::size(names))] + "/";
  if (random.below(3) > 0) return path + names[random.below(std::size(names))];
  const std::size_t length = 4'000 + random.below(96);
  while (path.size() + 100 < length) path += std::string(99, 'd') + "/";
  return path + std::string(length - path.size(), 'f');
}

lab::SolutionFiles strange_files(Random& random) {
  const std::string texts[] = {"", "/*", "R\"(", "\\", "\xff\xfe", {'\0'}, "#include __FILE__\n"};
  lab::SolutionFiles files;
  for (int i = 0; i < 5; ++i) {
    const std::string path = strange_path(random);
    files[path] = texts[random.below(std::size(texts))];
  }
  return files;
}

void write_tar(const fs::path& file, const lab::SolutionFiles& files) {
  archive* const tar = archive_write_new();
  archive_write_set_format_gnutar(tar);
  EXPECT_EQ(archive_write_open_filename(tar, file.c_str()), ARCHIVE_OK);
  for (const auto& [name, text] : files) {
    archive_entry* const entry = archive_entry_new();
    archive_entry_set_pathname(entry, name.c_str());
    archive_entry_set_filetype(entry, AE_IFREG);
    archive_entry_set_size(entry, std::ssize(text));
    EXPECT_EQ(archive_write_header(tar, entry), ARCHIVE_OK);
    archive_write_data(tar, text.data(), text.size());
    archive_entry_free(entry);
  }
  archive_write_free(tar);
}

/// Uses git fast-import, since most of these files could not be checked out.
void write_repository(const fs::path& folder, const lab::SolutionFiles& files) {
  std::string stream = "commit refs/heads/main\ncommitter x <x@y> 1 +0000\ndata 0\n";
  for (const auto& [name, text] : files)
    stream += fmt::format("M 644 inline {}\ndata {}\n{}\n", name, text.size(), text);
  write_with_folders(folder / "stream", stream);
  lab::must_run({"sh", "-c",
                 R"(cd "$0" && git init -q -b main --template= && git fast-import --quiet <stream)",
                 folder});
}

/// Grades Ann's good solution along with the other submissions, and checks that she is unaffected.
void expect_ann_is_graded(Term& term, plan::Team repositories, const char* archive = nullptr) {
  term.solve("ann", "1a", 40);
  term.commit("ann", {});
  repositories.insert("ann");

  const plan::Course course{.file = "course.yaml",
                            .assignments = {{"hw", term.project().stage("1")}}};
  Job job = term.job(course, "hw", repositories, {});
  if (archive != nullptr) job.sources.push_back(term.path(archive));

  testing::internal::CaptureStderr();
  const std::string error = error_of<lab::Failure>([&] { term.grade(job); });
  testing::internal::GetCapturedStderr();

  ASSERT_TRUE(fs::exists(term.path("results/hw/class.html"))) << error;
  EXPECT_HAS(term.read("hw/students/ann.html"), "final at 40 points");
}

TEST(StrangeSubmissions, Archives) {
  Term term;
  Random random(GTEST_FLAG_GET(random_seed), "archives");
  fs::create_directory(term.path("mail"));
  for (int i = 0; i < 40; ++i)
    write_tar(term.path(fmt::format("mail/eve{}.tar", i)), strange_files(random));
  expect_ann_is_graded(term, {});
}

TEST(StrangeSubmissions, FoldersInTheArchiveOfAClass) {
  Term term;
  Random random(GTEST_FLAG_GET(random_seed), "folders");
  lab::SolutionFiles all;
  for (int i = 0; i < 40; ++i) {
    for (const auto& [name, text] : strange_files(random))
      all[fmt::format("eve{}/{}", i, name)] = text;
  }

  write_tar(term.path("class.tar"), all);
  expect_ann_is_graded(term, {}, "class.tar");
}

TEST(StrangeSubmissions, Repositories) {
  Term term;
  Random random(GTEST_FLAG_GET(random_seed), "repositories");
  plan::Team names;
  for (int i = 0; i < 20; ++i) names.insert(fmt::format("eve{}", i));
  for (const std::string& name : names) write_repository(term.path(name), strange_files(random));
  expect_ann_is_graded(term, names);
}

TEST(StrangeSubmissions, ASymlinkLoop) {
  Term term;
  fs::create_directories(term.path("mail/eve"));
  fs::create_symlink("grades", term.path("mail/eve/grades"));
  expect_ann_is_graded(term, {});
}

TEST(StrangeSubmissions, ALostCopyOfAnUpload) {
  Term term;
  term.solve("mail/eve", "1a", 10);
  expect_ann_is_graded(term, {});

  for (const char* folder : {"mail", "results/hw", "results/_records/uploads"})
    fs::remove_all(term.path(folder));
  expect_ann_is_graded(term, {});
  EXPECT_HAS(term.read("gradebook.csv"), "\neve,,,0,hw is pending");
}

}  // namespace
}  // namespace octet::classroom
