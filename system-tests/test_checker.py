"""Tests the history checker. Run with `python3 -m unittest discover -s system-tests`."""
import itertools
import random
import unittest
from collections.abc import Sequence
from dataclasses import replace

from consistency.checker import Kind, Values, check
from consistency.history import TOKEN_BYTES, Append, Operation, Outcome, Read, Step, token

A, B, C = token(1), token(2), token(3)
SEEDS = range(100)


def op(start: float, end: float, *steps: Step, outcome: Outcome = Outcome.OK) -> Operation:
    return Operation("client", "node", start, end, outcome, steps)


def append(key: str, value: str, position: int) -> Append:
    return Append(key, value, (position + 1) * TOKEN_BYTES)


def valid_history(rng: random.Random, count: int) -> tuple[list[Operation], dict[str, tuple[str, ...]]]:
    """Runs random operations one at a time, and gives each an interval around the moment at which it ran."""
    state: dict[str, tuple[str, ...]] = {"x": (), "y": (), "z": ()}
    numbers = itertools.count()
    history = []
    for moment in range(count):
        outcome = rng.choices(list(Outcome), [8, 1, 1])[0]
        runs = outcome is Outcome.OK or (outcome is Outcome.UNKNOWN and rng.random() < 0.5)
        steps: list[Step] = []
        for key in rng.choices(list(state), k=rng.choice([1, 1, 2, 3])):
            if rng.random() < 0.5:
                steps.append(Read(key, state[key] if outcome is Outcome.OK else None))
                continue
            value = token(next(numbers))
            steps.append(append(key, value, len(state[key])) if outcome is Outcome.OK else Append(key, value))
            if runs:
                state[key] += (value,)
        start = moment - rng.uniform(0, 3)
        # An operation without a reply can run after its client has given up.
        history.append(op(start, start if outcome is Outcome.UNKNOWN else moment + rng.uniform(0, 3), *steps, outcome=outcome))
    rng.shuffle(history)
    return history, state


def is_valid_by_search(history: Sequence[Operation], final: Values) -> bool:
    """Tries every order of the operations, with and without each one that got no reply."""
    def search(remaining: list[Operation], state: dict[str, tuple[str, ...]]) -> bool:
        if state == final and all(each.outcome is Outcome.UNKNOWN for each in remaining):
            return True
        for chosen in remaining:
            if any(other.deadline < chosen.start for other in remaining):
                continue
            after, matches = dict(state), True
            for step in chosen.steps:
                if isinstance(step, Append):
                    after[step.key] += (step.token,)
                    matches &= step.length in (None, len(after[step.key]) * TOKEN_BYTES)
                else:
                    matches &= step.seen in (None, after[step.key])
            if matches and search([other for other in remaining if other is not chosen], after):
                return True
        return False

    return search([each for each in history if each.outcome is not Outcome.FAILED], dict.fromkeys(final, ()))


class Examples(unittest.TestCase):
    def assert_found(self, kind: Kind, culprits: list[Operation], final: Values, others: Sequence[Operation] = ()) -> None:
        anomalies = check([*others, *culprits], final)
        self.assertEqual([kind], [anomaly.kind for anomaly in anomalies])
        self.assertCountEqual(culprits, anomalies[0].operations)

    def test_lost_write(self) -> None:
        self.assert_found(Kind.LOST_WRITE, [op(0, 1, append("x", A, 0))], {"x": ()})

    def test_write_without_reply_may_be_lost_or_late(self) -> None:
        history = [op(0, 1, Append("x", A), outcome=Outcome.UNKNOWN), op(2, 3, Read("x", ()))]
        self.assertEqual([], check(history, {"x": ()}))
        self.assertEqual([], check(history, {"x": (A,)}))

    def test_stale_read(self) -> None:
        self.assert_found(Kind.STALE_READ, [op(0, 1, append("x", A, 0)), op(2, 3, Read("x", ()))], {"x": (A,)})

    def test_read_older_than_an_earlier_read(self) -> None:
        self.assert_found(Kind.STALE_READ, [op(1, 2, Read("x", (A,))), op(3, 4, Read("x", ()))], {"x": (A,)},
                          [op(0, 9, append("x", A, 0))])

    def test_dirty_read(self) -> None:
        self.assert_found(Kind.DIRTY_READ, [op(1, 2, Read("x", (A,)))], {"x": ()}, [op(0, 3, Append("x", A), outcome=Outcome.UNKNOWN)])

    def test_writes_against_real_time(self) -> None:
        self.assert_found(Kind.REORDERING, [op(0, 1, append("x", A, 2)), op(2, 3, append("x", B, 0))], {"x": (B, C, A)},
                          [op(0, 9, append("x", C, 1))])

    def test_read_in_another_order(self) -> None:
        self.assert_found(Kind.REORDERING, [op(0, 9, Read("x", (B, A)))], {"x": (A, B)},
                          [op(0, 9, append("x", A, 0)), op(0, 9, append("x", B, 1))])

    def test_half_of_a_transaction_survives(self) -> None:
        self.assert_found(Kind.TORN_TRANSACTION, [op(0, 1, Append("x", A), Append("y", B), outcome=Outcome.UNKNOWN)], {"x": (A,), "y": ()})

    def test_half_of_a_transaction_is_read(self) -> None:
        self.assert_found(Kind.TORN_TRANSACTION, [op(0, 9, append("x", A, 0), append("y", B, 0)), op(1, 2, Read("x", (A,)), Read("y", ()))],
                          {"x": (A,), "y": (B,)})

    def test_refused_write_takes_effect(self) -> None:
        self.assert_found(Kind.FAILED_WRITE, [op(0, 1, Append("x", A), outcome=Outcome.FAILED)], {"x": (A,)})

    def test_duplicate_and_foreign_tokens(self) -> None:
        self.assert_found(Kind.CORRUPT_VALUE, [op(0, 1, Append("x", A), outcome=Outcome.UNKNOWN)], {"x": (A, A)})
        self.assert_found(Kind.CORRUPT_VALUE, [], {"x": ("junk",)})

    def test_shortest_contradiction_is_first(self) -> None:
        history = [op(0, 1, append("x", A, 0)), op(2, 3, Read("x", ())), op(4, 5, append("y", B, 0))]
        self.assertEqual([Kind.LOST_WRITE, Kind.STALE_READ], [anomaly.kind for anomaly in check(history, {"x": (A,), "y": ()})])


class SeededHistories(unittest.TestCase):
    def test_valid_histories_pass(self) -> None:
        for seed in SEEDS:
            self.assertEqual([], list(map(str, check(*valid_history(random.Random(seed), 100)))), f"seed {seed}")

    def test_every_lost_write_is_found(self) -> None:
        for seed in SEEDS:
            rng = random.Random(seed)
            history, final = valid_history(rng, 40)
            lost = rng.choice([step for each in history if each.outcome is Outcome.OK for step in each.appends])
            final[lost.key] = tuple(value for value in final[lost.key] if value != lost.token)
            found = [anomaly for anomaly in check(history, final) if anomaly.kind is Kind.LOST_WRITE]
            self.assertEqual([True], [lost in anomaly.operations[0].steps for anomaly in found], f"seed {seed}")

    def test_agrees_with_exhaustive_search_on_damaged_histories(self) -> None:
        verdicts = []
        for seed in range(3000):
            rng = random.Random(seed)
            history, final = valid_history(rng, 6)
            victim, key = history.pop(), rng.choice(list(final))
            damage = rng.randrange(5)
            if damage == 0:
                shift = rng.uniform(-8, 8)
                victim = replace(victim, start=victim.start + shift, end=victim.end + shift)
            elif damage == 1 and victim.outcome is Outcome.OK:
                victim = replace(victim, steps=tuple(Read(step.key, final[step.key][:rng.randrange(4)]) if isinstance(step, Read) else step
                                                     for step in victim.steps))
            elif damage == 2:
                final[key] = tuple(rng.sample(final[key], len(final[key])))
            elif damage == 3:
                final[key] = final[key][:-1]
            else:
                victim = replace(victim, outcome=Outcome.FAILED)
            history.append(victim)
            verdicts.append(is_valid_by_search(history, final))
            self.assertEqual(verdicts[-1], not check(history, final), f"seed {seed}")
        self.assertGreater(min(verdicts.count(True), verdicts.count(False)), 500)
