"""vedette-takeover under real systemd, beside Debian's redis-server and redis-sentinel. Each test gets a new machine."""
import unittest

from machine import Machine

TLS = r"""
mkdir /etc/ssl/redis; cd /etc/ssl/redis
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=redis -keyout redis.key -out redis.crt
printf '%s\n' 'tls-port 6390' 'tls-auth-clients no' "tls-cert-file $PWD/redis.crt" "tls-key-file $PWD/redis.key" >> /etc/redis/redis.conf
"""
OWN_DIRECTORY = r"""
install -d -o redis -g redis -m 750 /srv/redis
echo 'dir /srv/redis' >> /etc/redis/redis.conf
mkdir /etc/systemd/system/redis-server.service.d
printf '[Service]\nReadWritePaths=/srv/redis\n' > /etc/systemd/system/redis-server.service.d/override.conf
"""
SOCKET = r"""
printf '%s\n' 'unixsocket /run/redis/redis-server.sock' 'unixsocketperm 770' >> /etc/redis/redis.conf
useradd --groups redis application
"""
# Everything that a takeover may change, apart from Redis's own data, logs and sentinel state.
STATE = r"""
find /etc/vedette /var/lib/vedette /etc/systemd/system /usr/local /usr/sbin/policy* \( -type f -o -type l \) -printf '%p %l %u %m %s\n' \
  2> /dev/null | sort
id vedette
"""


class TakeoverTest(unittest.TestCase):

    def prepare(self, script="", sentinel=False):
        self.machine = Machine()
        self.addCleanup(self.machine.close)
        self.shell = self.machine.run
        self.shell(f"""
            {"" if sentinel else "systemctl disable --now redis-sentinel"}
            dpkg -i /vedette.deb
            for kind in server sentinel; do
              printf '%s\\n' VEDETTE_NO_CACHE_BUILD=1 VEDETTE_JAVA_OPTS=-XX:TieredStopAtLevel=1 >> /etc/default/vedette-$kind
            done
            echo 'OPTIONS=--warm-up no' >> /etc/default/vedette-server
            ({script or ":"})
            systemctl daemon-reload; systemctl restart redis-server
            redis-cli set kept yes""")

    def program(self, port=6379):
        return "Vedette" if "vedette_version" in self.shell(f"redis-cli -e -p {port} info server") else "Redis"

    def pid(self, unit):
        return self.shell(f"systemctl show --value -p MainPID {unit}")

    def assert_serves(self, program):
        self.assertEqual((program, "yes"), (self.program(), self.shell("redis-cli get kept")))

    def assert_fails(self, *messages):
        before = self.shell(STATE)
        result = self.machine.attempt("vedette-takeover")
        self.assertEqual(1, result.returncode, result.stdout)
        for message in messages:
            self.assertIn(message, result.stdout)
        self.assertEqual(before, self.shell(STATE), result.stdout)
        self.assert_serves("Redis")

    def assert_refused(self, *messages):
        pid = self.pid("redis-server")
        self.assert_fails("Nothing was changed", *messages)
        self.assertEqual(pid, self.pid("redis-server"), "Redis must not have been stopped")

    def test_key_socket_and_directory_of_the_group_redis(self):
        self.prepare(TLS + "chgrp redis redis.key; chmod 640 redis.key" + OWN_DIRECTORY + SOCKET)
        self.shell("redis-cli config set appendonly yes; redis-cli config rewrite; vedette-takeover")
        self.assert_serves("Vedette")
        self.assertEqual("yes", self.shell("redis-cli -p 6390 --tls --cacert /etc/ssl/redis/redis.crt get kept"))
        self.assertEqual("yes", self.shell("runuser -u application -- redis-cli -s /run/redis/redis-server.sock get kept"))
        self.assertEqual("dir\n/srv/redis/vedette", self.shell("redis-cli config get dir"))
        self.shell("redis-cli -e set later yes; redis-cli -e save; redis-cli -e config rewrite")

        pid = self.pid("vedette-server")
        self.shell("apt-get purge -y -q redis-server redis-sentinel")
        self.assertEqual(pid, self.pid("vedette-server"), "purging Redis must not stop Vedette")
        self.assertIn("no longer installed", self.machine.attempt("vedette-takeover --back").stdout)
        self.shell("apt-get purge -y -q redis-tools; systemctl restart redis")
        self.assertNotEqual(pid, self.pid("vedette-server"))
        self.assertEqual("yes", self.shell("runuser -u application -- vedette cli -s /run/redis/redis-server.sock get later"))

    def test_service_names_and_the_way_back(self):
        self.prepare(sentinel=True)
        self.shell("vedette-takeover")
        self.assert_serves("Vedette")
        self.assertEqual("Vedette", self.program(26379))
        for name, unit in [("redis", "server"), ("redis-server", "server"), ("sentinel", "sentinel"), ("redis-sentinel", "sentinel")]:
            self.assertEqual(f"vedette-{unit}.service", self.shell(f"systemctl show --value -p Id {name}"))
        pid = self.pid("vedette-server")
        self.shell("dpkg-reconfigure redis-server; vedette-takeover")
        self.assertEqual(pid, self.pid("vedette-server"), "neither an upgrade of Redis nor a second run restarts Vedette")

        self.shell("vedette-takeover --back; systemctl restart redis; test ! -e /usr/sbin/policy-rc.d")
        self.assert_serves("Redis")
        self.assertEqual("Redis", self.program(26379))
        self.assertEqual("enabled\nenabled\ndisabled\ndisabled",
                         self.shell("systemctl is-enabled redis-server redis-sentinel vedette-server vedette-sentinel"))

    def test_problems_are_found_before_redis_stops(self):
        self.prepare(TLS + "chown redis redis.key; chmod 600 redis.key" + OWN_DIRECTORY + "chmod 700 /srv/redis")
        self.assert_refused("cannot read /etc/ssl/redis/redis.key", "cannot execute or enter /srv/redis")
        self.shell("chgrp redis /etc/ssl/redis/redis.key; chmod g+r /etc/ssl/redis/redis.key; chmod g+x /srv/redis")
        self.shell("echo 'no-such-directive 1' >> /etc/redis/redis.conf; redis-cli config set appendonly yes")
        self.assert_refused("no-such-directive", "runs with 'appendonly yes'")

    def test_a_failed_start_is_rolled_back(self):
        # The trial has no data, so it cannot find this.
        self.prepare(r"""mkdir /etc/systemd/system/vedette-server.service.d
                         printf '[Service]\nExecStartPre=/bin/sh -c "echo damaged > /var/lib/vedette/dump.rdb"\n' \
                           > /etc/systemd/system/vedette-server.service.d/damage.conf""", sentinel=True)
        self.assert_fails("vedette-server did not start", "Rolled back")
        self.assertEqual("Redis", self.program(26379))
        self.assertEqual("enabled\nenabled", self.shell("systemctl is-enabled redis-server redis-sentinel"))

    def test_a_failed_verification_is_rolled_back(self):
        self.prepare(SOCKET + r"""mkdir /etc/systemd/system/vedette-server.service.d
                                  printf '[Service]\nExecStartPost=/bin/chmod 700 /run/redis/redis-server.sock\n' \
                                    > /etc/systemd/system/vedette-server.service.d/damage.conf""")
        result = self.machine.attempt("vedette-takeover")
        self.assertEqual(1, result.returncode, result.stdout)
        self.assertIn("instead of redis 770", result.stdout)
        self.assert_serves("Redis")
        self.shell("test -s /var/lib/vedette/rolled-back-*/dump.rdb")

    def test_an_instance_with_includes_and_without_persistence(self):
        self.prepare(r"""
            install -d -o redis -g redis /var/lib/redis-cache
            printf '%s\n' 'DIR "/var/lib/redis-cache/"' 'save ""' > /etc/cache.inc
            printf '%s\r\n' 'port 6380' 'requirepass "/etc/redis/a\"b"' 'include /etc/cache.inc' 'logfile /var/log/redis/c.log' \
              > /etc/redis/redis-cache.conf
            mkdir /etc/systemd/system/redis-server@cache.service.d
            printf '[Service]\nReadWritePaths=/var/lib/redis-cache\n' > /etc/systemd/system/redis-server@cache.service.d/o.conf
            systemctl daemon-reload; systemctl start redis-server@cache""")
        cache = "REDISCLI_AUTH='/etc/redis/a\"b' redis-cli -e -p 6380 "
        self.shell(cache + "set cached yes; systemctl stop redis-server; vedette-takeover; systemctl restart redis-server@cache")
        self.assertIn("vedette_version", self.shell(cache + "info server"))
        self.assertEqual("yes", self.shell(cache + "get cached"))
        self.assertEqual("inactive", self.machine.attempt("systemctl is-active vedette-server").stdout.strip())
