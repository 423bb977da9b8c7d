"""vedette-member with the servers of this checkout, which must have been built. Needs neither root nor the image."""
import os
import re
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

from support import DIE_WITH_TEST, ROOT, Result, attempt, checked, wait_until

PROGRAMS = ROOT / "packaging/container"
MEMBER = PROGRAMS / "vedette-member"


class MemberTest(unittest.TestCase):

    def setUp(self) -> None:
        self.data = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.port = self.reserve_port()
        self.log = self.write("log", "")
        self.env = [f"PATH={ROOT}/bin:{os.environ['PATH']}", "NAME=127.0.0.1", f"PORT={self.port}", f"DATA={self.data}", "ASK_SECONDS=20",
                    f"CONFIG={self.data}/extra.conf", f"PASSWORD_FILE={self.write('secret', 'first')}",
                    "VEDETTE_JAVA_OPTS=-XX:TieredStopAtLevel=1", "VEDETTE_NO_CACHE_BUILD=1"]

    def reserve_port(self) -> int:
        """The socket does not listen, so a server can bind its port too, but the kernel assigns it to no other socket."""
        holder = self.enterContext(socket.socket())
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("127.0.0.1", 0))
        return int(holder.getsockname()[1])

    def write(self, name: str, text: str) -> Path:
        (self.data / "new").write_text(text)
        return (self.data / "new").rename(self.data / name)

    def spawn(self, *command: object) -> subprocess.Popen[bytes]:
        with self.log.open("ab") as log:
            process = self.enterContext(subprocess.Popen([*DIE_WITH_TEST, "env", *self.env, *map(str, command)], stdout=log, stderr=log))
        self.addCleanup(process.kill)
        return process

    def start(self, config: str, *command: object) -> subprocess.Popen[bytes]:
        self.write("extra.conf", f"bind 127.0.0.1\n{config}\n")
        process = self.spawn(*command, *([] if "sentinel" in command else ["--warm-up", "no"]))
        wait_until("the node replies", lambda: self.ask("", "PING").startswith(("PONG", "NOAUTH"))
                   or self.assertIsNone(process.poll(), self.log.read_text()))
        return process

    def ask(self, password: str, *command: str) -> str:
        return attempt("env", *self.env, f"REDISCLI_AUTH={password}", PROGRAMS / "vedette-ask", "127.0.0.1", self.port,
                       *command).stdout.strip()

    def accepted(self) -> list[str]:
        self.assertIn("NOAUTH", self.ask("", "PING"))
        return [password for password in ("first", "second") if self.ask("", "AUTH", password) == "OK"]

    def test_the_probe_and_the_handover_wait_for_search_indexes(self) -> None:
        script = f""". '{PROGRAMS}/member/ready.sh'; loading=$1
            note() {{ :; }}
            own() {{ [ "$1" = PING ] && echo PONG || printf 'loading_indexes:%s\\nslave0:ip=replica,port=1\\n' "$loading"; }}
            query() {{ [ "$1" = replica ] && own INFO; }}
            (check_ready) && echo ready
            replica_loads_indexes && echo waits"""
        self.assertEqual(["ready", "waits"], [attempt("bash", "-c", script, "test", loading).stdout.strip() for loading in "01"])

    def test_the_password_survives_an_acl_file_through_a_rotation(self) -> None:
        config = f"aclfile {self.write('users.acl', 'user app on >app ~* +@all')}"
        server = self.start(config, MEMBER, "standalone")
        self.assertEqual(["first"], self.accepted())
        self.assertEqual("OK", self.ask("first", "ACL", "LOAD"))
        self.assertEqual(["first"], self.accepted())

        self.write("secret", "second")
        server.kill()
        server.wait()
        self.start(config, MEMBER, "standalone")
        self.assertEqual(["first", "second"], self.accepted())
        self.assertEqual("OK", self.ask("second", "ACL", "SAVE"))

        os.utime(self.data / "password.history", (0, 0))  # Ends the grace periods.
        self.spawn(MEMBER, "watch")
        wait_until("the old password is revoked", lambda: self.accepted() == ["second"])
        self.assertEqual("OK", self.ask("second", "ACL", "LOAD"))
        self.assertEqual(["second"], self.accepted())
        self.assertEqual("OK", self.ask("", "AUTH", "app", "app"))

        for damage in ("", "nopass"):
            self.write("password.sha256", damage)
            self.assertIn("must have one SHA-256 hash", self.ask("second", "ACL", "LOAD"))
        (self.data / "password.sha256").unlink()
        self.assertIn("Cannot read", self.ask("second", "ACL", "LOAD"))
        self.assertEqual(["second"], self.accepted())

    def assert_no_copy(self) -> None:
        password = re.compile(rb"\b(first|second)\b|\\x66\\x69\\x72|\\x73\\x65\\x63")
        self.assertEqual(["secret"], [file.name for file in self.data.glob("*")
                                      if file.is_file() and file != self.log and password.search(file.read_bytes())])

    def rotate(self, query: list[str], rewrite: list[str]) -> None:
        """Changes the password of the running member, whose `query` returns the one that it sends."""
        self.assertIn("first", self.ask("first", *query))
        (self.data / "password.sha256").unlink()
        self.spawn(MEMBER, "watch")
        wait_until("the sidecar knows the old password", (self.data / "password.sha256").exists)
        self.write("secret", "\ufeffsecond\r\n")
        wait_until("both passwords work", lambda: self.accepted() == ["first", "second"])
        self.assertIn("first", self.ask("second", *query))
        self.assertEqual("OK", self.ask("second", *rewrite))
        self.assert_no_copy()
        os.utime(self.data / "password.history", (0, 0))
        wait_until("the new password is sent", lambda: self.accepted() == ["second"] and "second" in self.ask("second", *query))
        self.assertEqual("OK", self.ask("second", *rewrite))
        self.assert_no_copy()

    def test_a_server_stores_no_password(self) -> None:
        self.write("password", "first\n")  # As an earlier release has left it.
        self.start("", MEMBER, "standalone")
        self.rotate(["CONFIG", "GET", "masterauth"], ["CONFIG", "REWRITE"])

    def test_a_password_file_in_utf_16_is_refused(self) -> None:
        (self.data / "secret").write_text("first", encoding="utf-16")
        self.assertEqual(1, self.spawn(MEMBER, "standalone").wait(60))
        self.assertIn("save it as UTF-8", self.log.read_text())

    def test_an_included_user_line_sets_permissions_but_not_the_password(self) -> None:
        self.write("users.inc", "USER default on nopass ~* &* +@all -keys")
        self.start(f"include {self.data}/*.inc", "PASSWORD_FILE=", "REDISCLI_AUTH=first", "ZONE=b", MEMBER, "standalone",
                   "--requirepass", "")
        self.assertEqual(["first"], self.accepted())
        self.assertIn("NOPERM", self.ask("first", "KEYS", "*"))
        self.assertEqual("availability-zone\nb", self.ask("first", "CONFIG", "GET", "availability-zone"))

    def test_a_sentinel_with_an_acl_file_and_a_zone(self) -> None:
        state = self.write("sentinel.conf", f"sentinel monitor mymaster 127.0.0.1 {self.reserve_port()} 1\n")
        self.start(f"aclfile {self.write('users.acl', 'user default on nopass &* +@all')}", "ZONE=b", MEMBER, "sentinel")
        self.assertEqual(["first"], self.accepted())
        self.assertEqual("OK", self.ask("first", "SENTINEL", "FLUSHCONFIG"))
        self.assertNotIn("availability-zone", state.read_text(), "an older image must be able to read this file")
        self.rotate(["SENTINEL", "CONFIG", "GET", "sentinel-pass"], ["SENTINEL", "FLUSHCONFIG"])

    def test_a_plain_server_warns_that_requirepass_is_ignored(self) -> None:
        self.start(f"port {self.port}\ndir {self.data}\nrequirepass first\naclfile {self.write('users.acl', '')}",
                   "vedette-server", self.data / "extra.conf")
        wait_until("the warning is logged", lambda: "requirepass is ignored" in self.log.read_text())

    def test_only_a_successful_backup_deletes_old_ones(self) -> None:
        directory = self.data / "backups"
        # The last one was written before the clock went back.
        names = {"vedette-20200101T000000Z", "vedette-20200102T000000Z.rdb", "vedette-mine.rdb", "vedette-29990101T000000Z.rdb"}
        for name in names:
            (directory / name).mkdir(parents=True)

        def back_up(keep: int) -> Result:
            return attempt("env", *self.env, "NODES=127.0.0.1", f"BACKUP_DIR={directory}", f"KEEP={keep}", MEMBER, "backup")

        self.assertEqual(1, back_up(1).returncode)
        self.start("repl-diskless-sync-delay 0", MEMBER, "standalone")
        self.assertEqual(1, back_up(0).returncode)
        self.assertEqual(names, set(os.listdir(directory)))
        wait_until("the server accepts a write", lambda: self.ask("first", "SET", "kept", "yes") == "OK")
        checked(back_up(2))
        new, = set(os.listdir(directory)) - names
        self.assertIn(b"kept", (directory / new).read_bytes())
        self.assertEqual({new, "vedette-mine.rdb", "vedette-29990101T000000Z.rdb"}, set(os.listdir(directory)))
