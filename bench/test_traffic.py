"""Tests the requests that the large and eviction benchmarks send. They start no server."""
import itertools
import re
import unittest
from unittest import mock

from suite import large, traffic


class TrafficTest(unittest.TestCase):
    def test_loading_writes_each_key_once(self) -> None:
        for count in (1, 10, 1000, 1024):
            batches = list(traffic.numbered(("SET", large.KEY, "x"), count))
            keys = re.findall(rb"\$16\r\nkey:(\d{12})\r\n", b"".join(buffer for batch in batches for buffer in batch.buffers))
            self.assertEqual(list(range(count)), sorted(map(int, keys)))
            self.assertEqual(count, sum(batch.reply_lines for batch in batches))

    def test_mixed_sizes_cover_their_range(self) -> None:
        batches = itertools.islice(traffic.strings(large.MIXED_SIZES, 100, seed=1), 5000)
        sizes = [len(value) for batch in batches for value in batch.buffers[1::3]]
        self.assertTrue(100 <= min(sizes) < 110 and 900_000 < max(sizes) <= 1_000_000)
        self.assertAlmostEqual(1, sum(sizes) / len(sizes) / large.MIXED_SIZES.mean, delta=0.1)

    def test_a_refused_write_or_a_missing_reply_fails_the_load(self) -> None:
        for last, problem in [(b"-OOM no memory\r\n", "OOM no memory"), (b"", "closed")]:
            with self.subTest(problem), self.assertRaisesRegex(SystemExit, problem):
                traffic.read_replies(mock.Mock(recv=mock.Mock(side_effect=[b"$3\r\n1", b"-1\r\n", last])), 3)
