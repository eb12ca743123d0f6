"""Tests the setting --repository of ./lab book."""

import argparse
import unittest

import repository


class Repository(unittest.TestCase):
    def test_readers_get_a_clone_command(self) -> None:
        for address in ("https://example.org/course.git", "git@example.org:course.git", "ssh://git@example.org/course"):
            page = repository.with_clone_command(repository.MARK, repository.public_address(address))
            self.assertIn(f"git clone {address} octet\n", page)
            self.assertIn(address, repository.footer(address))

    def test_only_a_web_address_becomes_a_link(self) -> None:
        self.assertIn("href", repository.footer("https://example.org/course"))
        self.assertNotIn("href", repository.footer("git@example.org:course.git"))

    def test_logins_and_markup_are_rejected(self) -> None:
        for address in ("https://token@example.org/c", "ssh://ann:secret@example.org/c", "<b>", "a b", "--help", ""):
            with self.assertRaises(argparse.ArgumentTypeError, msg=address):
                repository.public_address(address)
