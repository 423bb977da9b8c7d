"""Tests that the check for false failovers notices one, and measures gaps."""
import unittest
from pathlib import Path
from unittest import mock

from fixture.waiting import Unmet
from fixture.writer import Write, Writer
from stability.trial import Trial


class TrialTest(unittest.TestCase):

    def setUp(self) -> None:
        self.info = {"role": "master", "run_id": "a", "quorum_epoch": "1"}
        self.group = mock.MagicMock(**{"await_healthy.return_value.info.return_value": self.info})
        self.trial = Trial(self.group, mock.Mock(), Path(), seconds=0, megabytes=1)

    def test_an_unchanged_master_passes(self) -> None:
        self.assertEqual([1], list(self.trial.steps()))
        self.trial.require_recovery()

    def test_a_demotion_a_restart_and_a_new_epoch_fail(self) -> None:
        for field in list(self.info):
            with self.subTest(field), mock.patch.dict(self.info, {field: "other"}):
                self.assertRaisesRegex(Unmet, "false failover", list, self.trial.steps())
                self.assertRaisesRegex(Unmet, "false failover", self.trial.require_recovery)

    def test_another_master_fails_even_if_the_first_has_not_noticed(self) -> None:
        self.group.await_healthy.return_value = mock.Mock()
        self.assertRaisesRegex(Unmet, "false failover", self.trial.require_recovery)

    def test_a_gap_may_begin_or_end_with_its_period(self) -> None:
        writer = Writer(mock.Mock(), pause_s=0)
        writer.acknowledged = [Write("key", mock.Mock(), at) for at in (1, 10, 11, 13, 30)]
        self.assertEqual([2, 5, 7], [writer.longest_gap_s(*period) for period in ((9, 14), (5, 14), (9, 20))])
