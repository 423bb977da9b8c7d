"""Tests how the fixture finds the master of a replication group."""
import shutil
import unittest
from unittest import mock

from fixture.group import Group
from fixture.program import vedette
from fixture.replicated import Layout
from fixture.waiting import Unmet


def sentinel_that_replies(address: list[str] | None) -> mock.MagicMock:
    sentinel = mock.MagicMock(**{"call.return_value": address})
    sentinel.connect.return_value.__enter__.return_value = sentinel
    return sentinel


class MasterLookupTest(unittest.TestCase):

    def setUp(self) -> None:
        self.group = Group(Layout(vedette()))
        self.addCleanup(shutil.rmtree, self.group.root)

    def test_a_sentinel_without_a_master_is_skipped(self) -> None:
        master = self.group.add("Vedette")
        self.group.sentinels = [sentinel_that_replies(None), sentinel_that_replies([master.address, str(master.port)])]
        with mock.patch("random.sample", return_value=self.group.sentinels):
            self.assertIs(master, self.group.master())

    def test_the_lookup_fails_if_no_sentinel_has_a_master(self) -> None:
        self.group.sentinels = [sentinel_that_replies(None)]
        self.assertRaises(Unmet, self.group.master)
        self.assertRaises(Unmet, self.group.named_masters)
