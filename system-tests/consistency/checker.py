"""Decides whether a history is strictly serializable, and explains it with as few operations as possible if it is not.

The final value of a key gives the order of its writes, so no search is needed. Each step gets a rank within its key: 2n for
a read of n tokens, and 2n + 1 for the append after them. A history is valid if every reply agrees with the final values, and
one order of the operations respects both the ranks and real time.
"""
import enum
import heapq
import itertools
from collections import Counter, defaultdict, deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from .history import TOKEN_BYTES, Append, Operation, Outcome, Read, abbreviated


class Kind(enum.Enum):
    LOST_WRITE = "lost write"
    STALE_READ = "stale read"
    DIRTY_READ = "read of a write that was rolled back"
    REORDERING = "reordering"
    TORN_TRANSACTION = "torn transaction"
    FAILED_WRITE = "refused write took effect"
    CORRUPT_VALUE = "corrupt value"


@dataclass(frozen=True)
class Anomaly:
    kind: Kind
    explanation: str
    operations: tuple[Operation, ...]

    def __str__(self) -> str:
        return "\n  ".join([f"{self.kind.value}: {self.explanation}", *map(str, self.operations)])


Values = Mapping[str, tuple[str, ...]]
Ranks = dict[str, tuple[int, int]]  # An operation's lowest and highest rank in each of its keys.


def check(history: Sequence[Operation], final: Values) -> list[Anomaly]:
    """Returns the anomalies, shortest first. `final` has the values that were read after all clients had stopped.

    A lost write is reported per token, other anomalies once per operation and kind. Of the cycles among the remaining
    operations, only the first is reported.
    """
    order = WriteOrder(history, final)
    anomalies = list(order.invalid_tokens())
    consistent: dict[Operation, Ranks] = {}
    for operation in history:
        found = list(order.anomalies_of(operation))
        anomalies += [anomaly for index, anomaly in enumerate(found)
                      if anomaly.kind is Kind.LOST_WRITE or all(other.kind is not anomaly.kind for other in found[:index])]
        if not found and operation.outcome is not Outcome.FAILED:
            consistent[operation] = order.ranks(operation)
    cycle = find_cycle(consistent)
    if cycle:
        anomalies.append(explain(shorten(cycle, consistent), consistent))
    return sorted(anomalies, key=lambda anomaly: (sum(len(each.steps) for each in anomaly.operations), list(Kind).index(anomaly.kind)))


class WriteOrder:
    """Compares single operations with the final values."""

    def __init__(self, history: Sequence[Operation], final: Values) -> None:
        self.final = final
        self.position = {(key, token): index for key, value in final.items() for index, token in enumerate(value)}
        self.writer = {(step.key, step.token): operation for operation in history for step in operation.appends}
        # For each surviving token, the first acknowledged operation that wrote or read it.
        self.witness: dict[tuple[str, str], Operation] = {}
        for operation in sorted((each for each in history if each.outcome is Outcome.OK), key=lambda each: each.end):
            for step in operation.steps:
                for token in [step.token] if isinstance(step, Append) else step.seen or ():
                    self.witness.setdefault((step.key, token), operation)

    def invalid_tokens(self) -> Iterator[Anomaly]:
        for key, value in self.final.items():
            for token, count in Counter(value).items():
                writer = self.writer.get((key, token))
                if writer is None:
                    yield Anomaly(Kind.CORRUPT_VALUE, f"{key} contains {token!r}, which no client appended to it", ())
                elif count > 1:
                    yield Anomaly(Kind.CORRUPT_VALUE, f"{key} contains {token} {count} times", (writer,))

    def anomalies_of(self, operation: Operation) -> Iterator[Anomaly]:
        kept = [step for step in operation.appends if (step.key, step.token) in self.position]
        missing = [step for step in operation.appends if step not in kept]
        if kept and operation.outcome is Outcome.FAILED:
            yield Anomaly(Kind.FAILED_WRITE, f"{kept[0].key} contains {kept[0].token}", (operation,))
        if kept and missing:
            yield Anomaly(Kind.TORN_TRANSACTION, f"{kept[0].token} took effect, but {missing[0].token} did not", (operation,))
        if not missing and not self.is_contiguous(operation):
            yield Anomaly(Kind.TORN_TRANSACTION, "its steps on one key are not consecutive", (operation,))
        if operation.outcome is not Outcome.OK:
            return
        for step in missing:
            value = abbreviated(self.final.get(step.key, ()))
            yield Anomaly(Kind.LOST_WRITE, f"{step.token} is not in the final value of {step.key}, {value}", (operation,))
        for step in kept:
            length = (self.position[step.key, step.token] + 1) * TOKEN_BYTES
            if step.length != length:
                yield Anomaly(Kind.REORDERING, f"{step.token} ends at byte {length} of the final value of {step.key}", (operation,))
        for read in operation.steps:
            if isinstance(read, Read):
                yield from self.anomalies_of_read(operation, read)

    def anomalies_of_read(self, operation: Operation, read: Read) -> Iterator[Anomaly]:
        seen, final = read.seen or (), self.final.get(read.key, ())
        unseen = set(final).difference(seen)
        for token in final:
            witness = self.witness.get((read.key, token))
            if token in unseen and witness is not None and witness.end < operation.start:
                yield Anomaly(Kind.STALE_READ, f"the second operation began after the first ended, but did not see {token}",
                              (witness, operation))
                break
        if seen != final[:len(seen)]:
            vanished = [token for token in seen if (read.key, token) not in self.position]
            if vanished:
                yield Anomaly(Kind.DIRTY_READ, f"{vanished[0]} was read, but is not in the final value of {read.key}", (operation,))
            else:
                yield Anomaly(Kind.REORDERING, f"the read is not a prefix of the final value of {read.key}", (operation,))

    def ranked_steps(self, operation: Operation) -> Iterator[tuple[str, int]]:
        """Yields the key and rank of each step that is known to have run."""
        for step in operation.steps:
            if isinstance(step, Read):
                if step.seen is not None:
                    yield step.key, 2 * len(step.seen)
            elif (step.key, step.token) in self.position:
                yield step.key, 2 * self.position[step.key, step.token] + 1

    def is_contiguous(self, operation: Operation) -> bool:
        lengths: dict[str, int] = {}
        for key, rank in self.ranked_steps(operation):
            if lengths.get(key, rank // 2) != rank // 2:
                return False
            lengths[key] = (rank + 1) // 2
        return True

    def ranks(self, operation: Operation) -> Ranks:
        ranks: Ranks = {}
        for key, rank in self.ranked_steps(operation):
            lowest, highest = ranks.get(key, (rank, rank))
            ranks[key] = (min(lowest, rank), max(highest, rank))
        return ranks


def predecessors(ranks: Mapping[Operation, Ranks]) -> dict[Operation, set[Operation]]:
    """Returns, for each operation, the operations that have the next lower rank in one of its keys."""
    by_key: dict[str, dict[int, list[Operation]]] = defaultdict(lambda: defaultdict(list))
    for operation, keys in ranks.items():
        for key, bounds in keys.items():
            for rank in set(bounds):
                by_key[key][rank].append(operation)
    before: dict[Operation, set[Operation]] = {operation: set() for operation in ranks}
    for by_rank in by_key.values():
        for lower, higher in itertools.pairwise(sorted(by_rank)):
            for operation in by_rank[higher]:
                before[operation].update(other for other in by_rank[lower] if other is not operation)
    return before


def find_cycle(ranks: Mapping[Operation, Ranks]) -> list[Operation]:
    """Sorts the operations topologically. Returns the members of a cycle if that is impossible, and otherwise nothing."""
    waiting = predecessors(ranks)
    successors = defaultdict(list)
    for operation, others in waiting.items():
        for other in others:
            successors[other].append(operation)
    index = {operation: number for number, operation in enumerate(ranks)}
    ready = sorted((operation.start, index[operation], operation) for operation in ranks if not waiting[operation])
    by_deadline = deque(sorted(ranks, key=lambda operation: operation.deadline))
    while waiting:
        while by_deadline[0] not in waiting:
            by_deadline.popleft()
        if not ready or ready[0][0] > by_deadline[0].deadline:
            break
        done = heapq.heappop(ready)[2]
        del waiting[done]
        for operation in successors[done]:
            waiting[operation].remove(done)
            if not waiting[operation]:
                heapq.heappush(ready, (operation.start, index[operation], operation))
    if not waiting:
        return []
    # Every remaining operation waits for another one: by rank, or else for the one that ended first.
    path: list[Operation] = []
    current = by_deadline[0]
    while current not in path:
        path.append(current)
        current = min(waiting[current], key=index.__getitem__, default=by_deadline[0])
    return path[path.index(current):]


def ordering_key(first: Operation, second: Operation, ranks: Mapping[Operation, Ranks]) -> str | None:
    """Returns a key in which a step of `first` comes before a step of `second`."""
    return next((key for key, (lowest, _) in ranks[first].items() if key in ranks[second] and lowest < ranks[second][key][1]), None)


def shorten(members: list[Operation], ranks: Mapping[Operation, Ranks]) -> list[Operation]:
    """Returns the shortest cycle among the members of a cycle, in order."""
    after = {first: [second for second in members if second is not first
                     and (first.deadline < second.start or ordering_key(first, second, ranks))] for first in members}

    def cycle_through(origin: Operation) -> list[Operation]:
        paths, visited = deque([[origin]]), {origin}
        while origin not in after[paths[0][-1]]:
            path = paths.popleft()
            paths.extend(path + [operation] for operation in after[path[-1]] if operation not in visited)
            visited.update(after[path[-1]])
        return paths[0]

    return min(map(cycle_through, members), key=len)


def explain(cycle: list[Operation], ranks: Mapping[Operation, Ranks]) -> Anomaly:
    keys = [ordering_key(first, second, ranks) for first, second in itertools.pairwise(cycle + cycle[:1])]
    reasons = [f"{number} precedes {number % len(cycle) + 1} in {key or 'real time'}" for number, key in enumerate(keys, 1)]
    return Anomaly(Kind.TORN_TRANSACTION if all(keys) else Kind.REORDERING, ", and ".join(reasons), tuple(cycle))
