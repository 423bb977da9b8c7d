"""One call or more of every command, for the benchmarks that ask them all: the table is every-command.txt, which says what its signs mean."""
import os
import re
import shlex
import socket

import servers

TABLE = "launcher/src/main/resources/dev/vedette/launcher/node/every-command.txt"
ANSWER_SECONDS_MAX = 120
SIGNS = ("each", "beside", "payload", "waits", "refused", "ends", "long")


class Line:
    """One line of a row."""

    def __init__(self, text):
        self.signs = set()
        while text.split(": ", 1)[0] in SIGNS:
            sign, text = text.split(": ", 1)
            self.signs.add(sign)
        self.text = text
        # Within quotes, redis-cli knows more than a shell.
        self.words = [word.replace("\\n", "\n") for word in shlex.split(text)]

    def commands(self, n, payload=b"", port=0):
        """What is to be sent, encoded, and how many commands that is."""
        words = self.expanded(n, port)
        if "each" not in self.signs:
            return encoded(words, payload), 1
        head = b"*%d\r\n" % len(words)
        parts = [word if "{i}" in word else bulk(word.encode()) for word in words]
        return b"".join(
            head + b"".join(part if isinstance(part, bytes) else bulk(part.replace("{i}", str(i)).encode()) for part in parts)
            for i in range(n)), n

    def expanded(self, n, port):
        """The words at that size, but for the numbers in a line for each."""
        sizes = {"{n}": str(n), "{half}": str(n // 2), "{port}": str(port), "{password}": "any"}
        texts = {"{bytes}": "x" * (100 * n), "{word}": "ab" * max(1, n // 200)}
        words = []
        group = None
        for word in self.words:
            if word == "(":
                group = []
            elif word == ")":
                words += [part.replace("{i}", str(i)) for i in range(n) for part in group]
                group = None
            else:
                for sign, size in sizes.items():
                    word = word.replace(sign, size)
                (words if group is None else group).append(texts.get(word, word))
        return words

    def command(self, known):
        """The name of the command in COMMAND LIST."""
        name = self.words[0].lower()
        part = name + "|" + self.words[1].lower() if len(self.words) > 1 else name
        return part if part in known else name


class Client:
    """A connection on which lines are sent; each is measured from its sending to the end of its answer."""

    def __init__(self, server):
        self.server = server
        self.socket = socket.create_connection(("127.0.0.1", server.port), timeout=ANSWER_SECONDS_MAX)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.marks = 0
        self.queues = False

    def send(self, line, data):
        """Sends a line's commands and, behind them, a PING by which the end of the answers is known."""
        self.marks += 1
        if not line.signs & {"waits", "ends"}:
            data += encoded(["PING", "mark-%d" % self.marks])
        self.socket.sendall(data)

    def answer(self, line, count=1):
        """Reads the answers to what was sent, that many commands."""
        if "waits" in line.signs:
            return b""
        if line.words[0] in ("MULTI", "EXEC", "DISCARD"):
            self.queues = line.words[0] == "MULTI"
        # Within a transaction the PING is queued as well.
        end = b"QUEUED\r\n" if self.queues else b"$%d\r\nmark-%d\r\n" % (len("mark-%d" % self.marks), self.marks)
        missing = 1 if not self.queues or line.words[0] == "MULTI" else count + 1
        parts = []
        seen = b""
        while missing > 0:
            try:
                part = self.socket.recv(1 << 20)
            except TimeoutError:
                raise SystemExit("%s did not answer %s" % (self.server.name, line.text)) from None
            if not part and "ends" in line.signs:
                break
            if not part:
                raise SystemExit("%s closed the connection after %s" % (self.server.name, line.text))
            parts.append(part)
            seen += part
            missing -= seen.count(end)
            seen = seen[1 - len(end):]
        answer = b"".join(parts)
        if answer[:1] == b"-" and "refused" not in line.signs:
            raise SystemExit("%s answered %s by %r" % (self.server.name, line.text, answer[:200]))
        return answer[:-len(end)]

    def ask(self, text):
        """The answer to one command."""
        line = Line(text)
        self.send(line, line.commands(1)[0])
        return self.answer(line)

    def names(self, text):
        """The answer to one command that answers an array of short texts."""
        return {name.decode() for name in self.ask(text).split(b"\r\n")[2::2]}

    def close(self):
        self.socket.close()


def encoded(words, payload=b""):
    """A command as RESP."""
    parts = [b"*%d\r\n" % len(words)]
    for word in words:
        parts.append(bulk(payload if word == "{payload}" else word.encode()))
    return b"".join(parts)


def bulk(data):
    """A word of a command as RESP."""
    return b"$%d\r\n%s\r\n" % (len(data), data)


def text(answer):
    """The text in the answer of a command that answers one."""
    head, rest = answer.split(b"\r\n", 1)
    return rest[:int(head[1:])]


def rows(known, sentinel=False):
    """The rows for a server or a sentinel that knows those commands, as (group, lines); ends the program when one of them
    is in no row."""
    table = []
    group = ""
    with open(os.path.join(servers.HOME, TABLE)) as file:
        for text in file.read().splitlines():
            if re.fullmatch(r"\[.*\]", text):
                group = text[1:-1]
            elif text and not text.startswith("#"):
                row = [Line(line) for line in text.split(" ; ")]
                if sentinel and group != "sentinel":
                    if any(line.command(known) not in known for line in row):
                        continue
                    for line in row:
                        line.signs.add("refused")  # It has no use for some of what a server does.
                elif group == "sentinel" and not sentinel:
                    continue
                table.append((group, row))
    measured = {lines[-1].command(known) for _, lines in table}
    containers = {name.split("|")[0] for name in known if "|" in name}
    missing = sorted(set(known) - measured - containers)
    if missing:
        raise SystemExit("%s has no row for: %s" % (TABLE, ", ".join(missing)))
    return table
