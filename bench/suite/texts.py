"""Text search and aggregation under updates, beside the RediSearch 1.2 of Debian's package redis-redisearch."""
import itertools
import random
import string
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.program import Program
from fixture.resp import Command, ErrorReply
from fixture.waiting import require

from . import jit, rounds
from .plan import Plan
from .pool import Pool
from .results import Metrics, Results
from .usage import MIB, cpu_seconds

CASES = {"search/30000": 30_000, "search/300000": 300_000}
VOCABULARY = 50_000
WORDS_PER_DOCUMENT = 50
COMMON_RANKS, RARE_RANKS = range(10), range(10_000, 20_000)
GROUPS = 100
UPDATES = 300
QUERIES = 500
LOAD_BATCH = 500
CREATE = "FT.CREATE i SCHEMA body TEXT kind TAG SORTABLE price NUMERIC SORTABLE".split()
COUNT = "FT.SEARCH i * NOCONTENT".split()
GROUP_BY = "FT.AGGREGATE i * GROUPBY 1 @kind REDUCE SUM 1 @price AS total".split()


def method(plan: Plan) -> str:
    return (f"A document has {WORDS_PER_DOCUMENT} words from a Zipf distribution over {VOCABULARY:,}, and a sortable tag and number."
            f" One client sends one command at a time, and a search returns ten documents; {plan.schedule}. {jit.METHOD}"
            " The load is a single run on a cold server, and includes the merges after it.")


class Corpus:
    """Generates the same documents and queries for each server."""

    def __init__(self, program: Program, size: int) -> None:
        self.program, self.size = program, size
        self.random = random.Random(1)
        self.words = ["".join(self.random.choices(string.ascii_lowercase, k=7)) for _ in range(VOCABULARY)]
        self.weights = list(itertools.accumulate(1 / rank for rank in range(1, VOCABULARY + 1)))

    def write(self, number: int) -> Command:
        body = " ".join(self.random.choices(self.words, cum_weights=self.weights, k=WORDS_PER_DOCUMENT))
        # RediSearch 1.2 does not follow HSET.
        start = f"HSET d:{number}" if self.program.is_vedette else f"FT.ADD i d:{number} 1 REPLACE FIELDS"
        return [*start.split(), "body", body, "kind", f"k{number % GROUPS}", "price", self.random.randrange(1000)]

    def update(self) -> Command:
        return self.write(self.random.randrange(self.size))

    def search(self, *ranks: range) -> Command:
        return ["FT.SEARCH", "i", " ".join(self.words[self.random.choice(each)] for each in ranks)]


def start(deployment: Deployment, program: Program, plan: Plan) -> Node:
    if program.is_vedette:
        return deployment.server(program).ready()
    require(Path(plan.search_module).is_file(), f"{plan.search_module} is missing; install redis-redisearch, or pass --module")
    # With its default timeout, RediSearch returns partial results.
    return deployment.server(program, f'loadmodule "{Path(plan.search_module).resolve()}" TIMEOUT 600000').ready()


def write_all(server: Node, writes: Sequence[Command]) -> None:
    with server.connect() as connection:
        for first in range(0, len(writes), LOAD_BATCH):
            errors = [reply for reply in connection.pipeline(writes[first:first + LOAD_BATCH]) if isinstance(reply, ErrorReply)]
            require(not errors, f"{server.name} refused a write: {errors[:1]}")


def load(server: Node, corpus: Corpus) -> Metrics:
    writes = [corpus.write(number) for number in range(corpus.size)]
    cpu, began = cpu_seconds(server), time.monotonic()
    server.call(*CREATE)
    write_all(server, writes)
    require(server.call(*COUNT)[0] == corpus.size, f"{server.name} has not indexed every document")
    seconds = time.monotonic() - began
    rounds.await_background_work(server)
    return {"until searchable, s": seconds, "CPU s": cpu_seconds(server) - cpu,
            "used_memory MiB": int(server.info("memory")["used_memory"]) / MIB}


def require_equal_totals(corpora: dict[Node, Corpus]) -> None:
    totals = {tuple(server.call(*corpus.search(RARE_RANKS, COMMON_RANKS), "VERBATIM")[0] for _ in range(QUERIES))
              for server, corpus in corpora.items()}
    require(len(totals) == 1, "the servers find different numbers of documents")


def measure_size(case: str, size: int, corpora: dict[Node, Corpus], plan: Plan, results: Results) -> None:
    def compare(name: str, title: str, operation: Callable[[Corpus], Sequence[Command]]) -> None:
        rounds.compare(f"{case}/{name}", f"{size:,}: {title}", list(corpora),
                       lambda server, seconds: rounds.one_by_one(server, seconds, lambda: operation(corpora[server])), plan, results)

    for server, corpus in corpora.items():
        results.add(f"{case}/load", f"{size:,}: load", server.name, load(server, corpus))
    require_equal_totals(corpora)
    compare("rare", "a rare word", lambda corpus: [corpus.search(RARE_RANKS)])
    compare("mixed", "a rare and a common word", lambda corpus: [corpus.search(RARE_RANKS, COMMON_RANKS)])
    for server, corpus in corpora.items():
        write_all(server, [corpus.update() for _ in range(UPDATES)])
    compare("updated", f"the same after {UPDATES} updates", lambda corpus: [corpus.search(RARE_RANKS, COMMON_RANKS)])
    compare("update", "an update, then that search", lambda corpus: [corpus.update(), corpus.search(RARE_RANKS, COMMON_RANKS)])
    compare("groups", f"GROUPBY into {GROUPS} groups", lambda corpus: [GROUP_BY])


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for case in cases:
        size = plan.scaled(CASES[case])
        with Deployment() as deployment:
            corpora = {start(deployment, program, plan): Corpus(program, size) for program in pool.programs}
            measure_size(case, size, corpora, plan, results)
