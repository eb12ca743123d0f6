import os
import unittest
from unittest import mock

from hosts import is_allowed


class Hosts(unittest.TestCase):
    def test_allows_what_no_website_can_redirect(self):
        for host in ["localhost:8000", "LocalHost.", "book.localhost", "127.0.0.1:8000", "[::1]:8000"]:
            self.assertTrue(is_allowed(host), host)

    def test_rejects_other_names(self):
        for host in ["page.example", "notlocalhost", "localhost.page.example", "127.0.0.1.page.example:80", "[page", ""]:
            self.assertFalse(is_allowed(host), host)

    def test_takes_further_names_from_the_environment(self):
        with mock.patch.dict(os.environ, OCTET_ALLOWED_HOSTS="book.example:8000, .lab.example"):
            self.assertTrue(is_allowed("book.example"))
            self.assertTrue(is_allowed("one.lab.example:80"))
            self.assertFalse(is_allowed("my.book.example"))
