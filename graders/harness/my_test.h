#pragma once

#ifndef OCTET_MY_TESTS_STAGE
#error "move this test into the folder my-tests/ of its stage (docs/learn/testing.md)"
#endif

#include "graders/harness/graded_test.h"
#include "runtime/print.h"

/// Defines a student's own test, My.Name. It runs like a graded test, but in another program, which
/// only counts the tests that pass. docs/learn/testing.md explains how to write one.
#define MY_TEST(Name, claim) GRADED_TEST(My, Name, 1, ::octet::Violation(claim))
