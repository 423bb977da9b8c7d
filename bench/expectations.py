"""What a user can expect, in five sentences made of the figures of the page: they open docs/benchmarks/latest.md."""
import re


def figures(sections):
    """The rows of all parts of the page: (title, what) to the texts of Vedette, Redis, unit, ratio."""
    found = {}
    for title, text in sections.items():
        for line in text.splitlines():
            cells = [cell.strip() for cell in line.split("|")[1:-1]]
            if len(cells) >= 5 and not re.fullmatch("-*:?", cells[0]):
                found[title, cells[0]] = cells[1:5]
    return found


SENTENCES = (
    "With one command at a time it is as fast as redis-server ({Throughput and CPU/P=1: mean throughput/ratio} of its"
    " throughput, {Throughput and CPU/P=1: least throughput of a cell/ratio} for the command that does worst), with"
    " sixty-four in a pipeline {Throughput and CPU/P=64: mean throughput/ratio} times as fast.",
    "The slowest hundredth of requests takes"
    " {Latency at half of the maximum rate/p99 steady/ratio} of Redis's time under steady load, but"
    " {Synchronizing a replica/p99 while it is synchronized, filled/ratio} times as long while a replica is synchronized.",
    "A million short strings take {Resident memory/1,000,000 keys, values of 3 bytes/ratio} of Redis's memory, since an"
    " empty server takes {Resident memory/an empty server/ours} MB; above that, 100,000 small hashes take"
    " {Resident memory/100,000 hashes of 10 fields/ratio} of what they take there.",
    "When a master dies, clients write again after {Failovers/kill: death to first write/ours} ms (Redis:"
    " {Failovers/kill: death to first write/redis} ms); of {Failovers/kill: acknowledged/ours} acknowledged"
    " writes {Failovers/kill: lost/ours} were lost by that.",
    "When the network is cut between the master and the others, what it acknowledges until it hears of the new master is"
    " overwritten, as with Redis: {Cuts in the network/master: lost by the losing side/ours} writes in a cut of 15"
    " seconds (Redis: {Cuts in the network/master: lost by the losing side/redis}), which Vedette keeps in a file.",
)
COLUMNS = ("ours", "redis", "unit", "ratio")


def expectations(sections):
    """The sentences whose figures are all there; one without them is left out."""
    found = figures(sections)
    sentences = []
    for sentence in SENTENCES:
        names = re.findall("{(.*?)/(.*)/(.*?)}", "\n".join(re.findall("{.*?}", sentence)))
        if all((title, what) in found for title, what, _ in names):
            for title, what, column in names:
                sentence = sentence.replace("{%s/%s/%s}" % (title, what, column),
                                            found[title, what][COLUMNS.index(column)])
            sentences.append(sentence)
    return " ".join(sentences)
