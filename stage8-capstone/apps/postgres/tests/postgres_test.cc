#include <gtest/gtest.h>

#include <fstream>

#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/postgres/layout.h"
#include "stage8-capstone/apps/postgres/statement.h"

namespace octet::service::app::postgres {
namespace {

bool is_read(std::string_view sql) {
  return classify(sql).kind == Statement::read;
}

TEST(Statements, ReadsGoToReplicasUnlessTheyTakeLocks) {
  EXPECT_TRUE(is_read("select 1;\n"));
  EXPECT_TRUE(is_read(" WITH a AS (select 1) TABLE a"));
  EXPECT_FALSE(is_read("update notes set text = 'select'"));
  EXPECT_FALSE(is_read("with a as (delete from notes returning id) table a"));
  EXPECT_FALSE(is_read("select id from notes for update"));
  EXPECT_TRUE(is_read("-- a comment\nselect ';'"));
  EXPECT_EQ(classify("start transaction read write").kind, Statement::begin);
  EXPECT_FALSE(is_read("select 1; select 2"));
  EXPECT_FALSE(is_read("select PG_TRY_ADVISORY_XACT_LOCK(1)"));
  EXPECT_EQ(classify("begin isolation level repeatable read, read only").kind,
            Statement::begin_read_only);
}

TEST(Statements, SomeChangeTheirConnection) {
  for (const char* const sql :
       {"/* x */ SET role a", "select 1 into temp a", "SET search_path = a",
        "select set_config('search_path', 'a', false)", "listen a", "create temp table a ()",
        "declare a cursor with hold for select 1", "prepare a as select 1",
        "select pg_advisory_lock(1)", "insert into notes (text) values ('a'); set role a"}) {
    EXPECT_TRUE(classify(sql).changes_connection) << sql;
  }
  for (const char* const sql :
       {"set local search_path = a", "SET TRANSACTION READ ONLY", "create table a ()",
        "declare a cursor for select 1", "select pg_advisory_xact_lock(1)", "reset all",
        "select '; set role a'", "select 'set_config'", "no 'sql", ""}) {
    EXPECT_FALSE(classify(sql).changes_connection) << sql;
  }
}

TEST(Statements, OnlyPlainReadsAreStateless) {
  EXPECT_TRUE(classify("select text from notes where id = 1").is_stateless);
  for (const char* const sql : {"select f()", "select 1 into temp a", "insert into a values (1)",
                                "select 1; select 2", "call f()", ""}) {
    EXPECT_FALSE(classify(sql).is_stateless) << sql;
  }
}

TEST(Statements, OnlyASingleKnownStatementCommitsItself) {
  EXPECT_TRUE(classify("insert into a values ('begin')").commits_itself);
  for (const char* const sql : {"begin", "start transaction read only", "select 1; begin", ""}) {
    EXPECT_FALSE(classify(sql).commits_itself) << sql;
  }
}

TEST(Statements, RecognizesOnlyHarmlessDriverSettings) {
  EXPECT_EQ(driver_setting("SET application_name = 'a b'").value_or(Setting()).value, "a b");
  for (const char* const sql : {"SET application_name = 'a'; SET role = 'b'",
                                "SET application_name = '", "SET extra_float_digits = 30"}) {
    EXPECT_FALSE(driver_setting(sql)) << sql;
  }
}

TEST(PostgresLayout, GuessesThePrimaryOnlyWhileThereIsNoData) {
  if (program("postgres").empty()) GTEST_SKIP() << "PostgreSQL is not installed";
  const TemporaryFolder data;
  std::filesystem::permissions(data.path(), std::filesystem::perms(0755));
  Layout layout;
  layout.prepare(data.path());
  if (layout.folder != data.path() / "postgres") GTEST_SKIP() << "the folder isn't our own";

  std::filesystem::resize_file(layout.folder / "primary", 0);
  layout.prepare(data.path());
  EXPECT_EQ(layout.primary(), NodeId{1});

  create_directory(layout.folder / "database-2");
  std::filesystem::resize_file(layout.folder / "primary", 0);
  EXPECT_THROW(layout.prepare(data.path()), std::runtime_error);
}

TEST(PostgresLayout, TakesTheNewestVersionThatIsThere) {
  const TemporaryFolder versions;
  EXPECT_TRUE(program("initdb", versions.path()).empty());

  for (const char* const version : {"9.6", "15", "17"}) {
    std::filesystem::create_directories(versions.path() / version / "bin");
  }
  for (const char* const version : {"9.6", "15"}) {
    std::ofstream(versions.path() / version / "bin/initdb") << "#!/bin/sh\n";
  }

  EXPECT_EQ(program("initdb", versions.path()), versions.path() / "15/bin/initdb");
}

}  // namespace
}  // namespace octet::service::app::postgres
