"""Servers under the kernel's memory limit, sized as docs/operating/memory.md says."""
import re

from chart_case import ChartCase
from support import checked, wait_until

SERVER_MIB, NODE_MIB = 250, 350
FACTORS = {"standalone": 1.3, "sentinel": 3.3, "nodes": 2.3}
SUBSCRIBERS = 20
# Each connection logs in and subscribes, and never reads.
SLOW_SUBSCRIBERS = rf"""
for _ in $(seq {SUBSCRIBERS}); do
  exec {{socket}}<> /dev/tcp/vedette-master/6379
  printf '*2\r\n$4\r\nAUTH\r\n$%d\r\n%s\r\nSUBSCRIBE news\r\n' ${{#0}} "$0" >&$socket
done
sleep 600 &> /dev/null &"""
# The file names are those of cgroup v2 and v1.
CGROUP = "cd /sys/fs/cgroup; cat memory.max memory.events memory/memory.limit_in_bytes memory/memory.oom_control 2> /dev/null"


class ChartMemoryTest(ChartCase):

    def service(self, *command: object) -> str:
        return self.cli("client", "-h", "vedette-master", *command)

    def info(self, field: str) -> int:
        return int(re.findall(rf"(?m)^{field}:(\d+)", self.service("info", "everything"))[0])

    def load(self, requests: int, *arguments: object) -> None:
        """Fails on any error reply."""
        checked(self.space.execute("client", "timeout", 240, "redis-benchmark", "-h", "vedette-master", "-a", self.password, "--csv",
                                   "-c", 8, "-P", 16, "-r", 10**9, "-n", requests, *arguments))

    def replace_data(self) -> None:
        self.load(self.maxmemory // 2000, "-t", "set", "-d", 1000)
        self.load(self.maxmemory // 30_000, "-t", "set", "-d", 20_000)

    def fill_cache(self) -> None:
        self.replace_data()
        self.replace_data()
        self.assertGreater(self.info("evicted_keys"), 0)
        self.assertGreater(self.info("used_memory"), 0.9 * self.maxmemory, self.service("info", "memory"))

    def rewrite_aof(self) -> None:
        wait_until("a rewrite starts", lambda: "started" in self.service("bgrewriteaof"))
        self.replace_data()
        wait_until("the rewrite has ended", lambda: self.info("aof_rewrite_in_progress") == 0)
        self.assertIn("aof_last_bgrewrite_status:ok", self.service("info", "persistence"))

    def sync_fully(self) -> None:
        before = self.info("sync_full")
        self.space.lose_volume("vedette-1" if self.master() == "vedette-2" else "vedette-2")
        wait_until("a full sync starts under writes", lambda: self.replace_data() or self.info("sync_full") > before, 300)
        self.replace_data()
        self.space.await_pods(len(self.space.pods()))

    def flood_subscribers(self) -> None:
        checked(self.space.execute("client", "bash", "-ec", SLOW_SUBSCRIBERS, self.password))
        wait_until("all have subscribed", lambda: self.service("pubsub", "numsub", "news") == f"news\n{SUBSCRIBERS}")
        self.load(15_000, "publish", "news", "m" * 4000)
        self.assertEqual("news\n0", self.service("pubsub", "numsub", "news"))

    def index_vectors(self) -> None:
        self.replace_data()
        self.assertEqual("OK", self.service(*"ft.create index prefix 1 v: schema v vector hnsw 10 type float32 dim 1536".split(),
                                            *"distance_metric l2 m 8 ef_construction 16".split()))
        vector = "__rand_int__" * 8 + "0000" * 1512  # Any four digits are a small positive float.
        self.load(self.maxmemory // len(vector) * 2 // 3, "hset", "v:__rand_int__", "v", vector)
        query = ["ft.search", "index", "*=>[KNN 3 @v $v]", "params", 2, "v", "1111" * 1536, "nocontent", "dialect", 2]
        wait_until("the index finds neighbours", lambda: self.service(*query).count("\nv:") == 3)

    def stay_within(self, limit_mib: int, mode: str, pods: int) -> None:
        only_cache = mode == "standalone"
        self.maxmemory = int((limit_mib - (NODE_MIB if mode == "nodes" else SERVER_MIB)) / FACTORS[mode]) << 20
        config = f"maxmemory {self.maxmemory}\nmaxmemory-policy allkeys-lru" + ('\nappendonly no\nsave ""' if only_cache else "")
        with self.namespace() as space:
            self.deploy(self.helm(f"mode={mode},console.enabled={mode == 'nodes'},server.config={config},"
                                  f"server.resources.requests.memory={limit_mib}Mi,server.resources.limits.memory={limit_mib}Mi"), pods)
            wait_until("the Service accepts writes", lambda: self.service("set", "a", "b") == "OK")
            snapshots = [] if only_cache else [self.rewrite_aof, self.sync_fully]
            for step in [self.fill_cache, *snapshots, self.flood_subscribers, self.index_vectors]:
                with self.subTest(step.__name__):
                    step()
                self.assertEqual({}, space.restarts())
                for pod in (name for name in space.pods() if "sentinel" not in name):
                    report = space.execute(pod, "sh", "-c", f"{CGROUP}; grep -h VmHWM /proc/[0-9]*/status").stdout
                    self.assertRegex(report, rf"(?s)^{limit_mib << 20}\n.*oom_kill 0\n")
                    peak_mib = max(map(int, re.findall(r"(\d+) kB", report))) >> 10
                    print(f"  {step.__name__}: {pod} has peaked at {peak_mib} of {limit_mib} MiB", flush=True)

    def test_memory_of_nodes_with_512_mib(self) -> None:
        self.stay_within(512, "nodes", pods=3)

    def test_memory_of_nodes_with_1_gib(self) -> None:
        self.stay_within(1024, "nodes", pods=3)

    def test_memory_of_replicated_servers_with_512_mib(self) -> None:
        self.stay_within(512, "sentinel", pods=6)

    def test_memory_of_replicated_servers_with_1_gib(self) -> None:
        self.stay_within(1024, "sentinel", pods=6)

    def test_memory_of_a_plain_cache(self) -> None:
        for limit_mib in 512, 1024:
            self.stay_within(limit_mib, "standalone", pods=1)
