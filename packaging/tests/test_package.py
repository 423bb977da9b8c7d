"""Installs, upgrades, removes and purges the Debian package under real systemd."""
import time
import unittest

from machine import Machine
from support import wait_until

INSTALL = "apt-get install -y -q /vedette.deb"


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
        self.assertEqual("", run("find /etc /usr /var/lib /var/log /var/cache -name '*vedette*' -not -path '/var/lib/ucf/*'"))
        self.assertLess(seconds, 30)
