"""Installs, upgrades, removes and purges the Debian package under real systemd."""
import time
import unittest

from machine import Machine
from support import wait_until

INSTALL = "apt-get install -y -q /vedette.deb"
LEFTOVERS = "find /etc /usr /var/lib /var/log /var/cache -name '*vedette*' -not -path '/var/lib/ucf/*'"
QUICK_JIT = "VEDETTE_JAVA_OPTS=-XX:TieredStopAtLevel=1"


class PackageTest(unittest.TestCase):

    def test_life_cycle(self):
        machine = Machine()
        self.addCleanup(machine.close)
        run = machine.run
        run("apt-get purge -y -q redis-server redis-sentinel; rm -rf /etc/redis")

        start = time.monotonic()
        run(INSTALL)
        seconds = time.monotonic() - start
        self.assertEqual("OK", run("vedette cli set kept yes"))
        run("redis-cli config set warm-up no maxmemory 123mb; redis-cli config rewrite")

        wait_until("the cache is being built", lambda: machine.attempt("pgrep -u vedette-cache java").returncode == 0)
        self.assertEqual("19", run("ps -o ni= -p $(systemctl show --value -p MainPID vedette-caches)"))
        wait_until("the cache is built", lambda: run("ls /var/cache/vedette/wanted") == "", seconds_max=600)
        self.assertEqual("server.aot", run("cd /var/cache/vedette; ls *.aot"))
        self.assertNotEqual(0, machine.attempt("runuser -u vedette -- touch /var/cache/vedette/server.aot").returncode)
        used = int(run("du -scB1 /usr/lib/vedette /usr/share/{,doc/}vedette /var/cache/vedette | tail -n 1 | cut -f 1"))
        announced = 1024 * int(run("dpkg-query -W -f '${Installed-Size}' vedette"))
        print(f"  installed in {seconds:.1f} s; {used / 1e6:.0f} MB with the server's cache, {announced / 1e6:.0f} MB announced")
        self.assertLess(used, 250e6)
        self.assertAlmostEqual(used, announced, delta=15e6)

        run("systemctl restart vedette-server")
        self.assertIn("server.aot", run("cat /proc/$(systemctl show --value -p MainPID vedette-server)/maps"))

        # From here on, only the requests for caches are of interest.
        run("systemctl mask vedette-caches.service; systemctl start vedette-sentinel vedette-console")
        self.assertEqual("127.0.0.1\n6379", run("redis-cli -p 26379 sentinel get-master-addr-by-name mymaster"))
        self.assertEqual("console\nsentinel", run("ls /var/cache/vedette/wanted"))
        run("systemctl stop vedette-sentinel vedette-console")

        run(INSTALL + " --reinstall")
        self.assertEqual("yes", run("redis-cli get kept"))
        self.assertEqual(f"maxmemory\n{123 << 20}", run("redis-cli config get maxmemory"))
        self.assertEqual("", run("find /var/cache/vedette -name '*.aot'"), "a cache of older jars must not be used")

        run("apt-get remove -y -q vedette; test ! -e /usr/bin/vedette-server; " + INSTALL + "; systemctl start vedette-server")
        self.assertEqual("yes", run("redis-cli get kept"))

        run("""sed -e 's,^port .*,port 6380,' -e 's,^dir .*,dir /var/lib/vedette/two,' /usr/share/vedette/redis.conf \
                 > /etc/vedette/redis-two.conf
               systemctl start vedette-server@two""")
        self.assertEqual("0", run("redis-cli -p 6380 dbsize"))

        run("systemctl unmask vedette-caches.service; apt-get purge -y -q vedette")
        self.assertEqual("", run(LEFTOVERS))
        self.assertLess(seconds, 30)

    def test_node(self):
        machine = Machine()
        self.addCleanup(machine.close)
        run = machine.run

        def shown(name, unit="vedette-node"):
            return run(f"systemctl show --value -p {name} {unit}")

        def forwarded(command):
            return machine.attempt(f"REDISCLI_AUTH=secret redis-cli -p 6390 {command}").stdout.strip()

        def await_waiting():
            wait_until("the node waits", lambda: "Waiting for" in run(f"journalctl _SYSTEMD_INVOCATION_ID={shown('InvocationID')}"))

        run("apt-get purge -y -q redis-server redis-sentinel; rm -rf /etc/redis; systemctl mask vedette-caches.service; " + INSTALL)
        self.assertEqual(["disabled", "inactive"], [shown("UnitFileState"), shown("ActiveState")])
        self.assertEqual("vedette 640", run("stat -c '%U %a' /etc/vedette/node.conf"))

        options = "--peers 127.0.0.11,127.0.0.12,127.0.0.13 --cluster-secret-file /etc/vedette/cluster.secret --warm-up no"
        run(f"""openssl rand -base64 32 > /root/cluster.secret; install -m 640 -g vedette /root/cluster.secret /etc/vedette/
                echo 'requirepass secret' >> /etc/vedette/node.conf
                printf '%s\n' 'OPTIONS={options} --bind 127.0.0.11' {QUICK_JIT} >> /etc/default/vedette-node
                timeout 60 systemctl enable --now vedette-node""")
        await_waiting()
        waiting = shown("InvocationID")
        run(f"timeout 120 {INSTALL} --reinstall")
        self.assertNotEqual(waiting, shown("InvocationID"), "an upgrade restarts the node")
        await_waiting()

        run("systemctl stop vedette-node")
        self.assertEqual("success", shown("Result"))
        run("timeout 60 systemctl start multi-user.target")  # The transaction of a boot, with both services enabled.
        self.assertEqual(["active", "inactive"], [shown("ActiveState"), shown("ActiveState", "vedette-server")])

        for host in ("127.0.0.12", "127.0.0.13"):
            run(f"systemd-run -u peer-{host} -E {QUICK_JIT} vedette node {options} --bind {host} --dir /srv/{host} --requirepass secret")
        run("systemd-run -u peer-forward -E REDISCLI_AUTH=secret vedette forward --sentinel 127.0.0.11")
        wait_until("the group accepts a write", lambda: forwarded("set kept yes") == "OK")
        wait_until("systemd shows that the node is ready", lambda: shown("StatusText") == "Ready to accept connections")
        self.assertEqual("0", shown("NRestarts"))
        self.assertEqual("OK", run("REDISCLI_AUTH=secret redis-cli -h 127.0.0.11 config rewrite"))
        run("systemctl restart vedette-node")
        wait_until("the node is back", lambda: shown("StatusText") == "Ready to accept connections" and forwarded("get kept") == "yes")

        run("systemctl stop 'peer-*'; apt-get remove -y -q vedette")
        self.assertEqual("inactive", shown("ActiveState"))
        run("test -d /var/lib/vedette-node/appendonlydir; grep -q '^requirepass' /etc/vedette/node.conf")
        run("systemctl unmask vedette-caches.service; apt-get purge -y -q vedette")
        self.assertEqual("", run(LEFTOVERS))
