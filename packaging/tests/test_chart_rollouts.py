"""Stopping pods while the master is busy, or while another pod is down."""
from chart_case import ChartCase
from kubernetes import is_ready
from support import checked, run, wait_until
from writes import writing


class ChartRolloutsTest(ChartCase):

    def stop_one_at_a_time(self, mode: str, pods: int) -> None:
        with self.namespace() as space:
            self.deploy(self.helm(f"mode={mode},console.enabled=false,sentinel.downAfterMilliseconds=10000,"
                                  "server.config=warm-up no\nenable-debug-command local"), pods)
            with writing(self, "deleted busy master", pause_seconds_max=25):
                master = self.master()
                checked(space.execute(master, "bash", "-c", "REDISCLI_AUTH=$(< /secrets/password) redis-cli debug sleep 6 &> /dev/null &"))
                space.delete_pod(master)
                self.assertTrue(self.masters({f"vedette-{i}" for i in range(3)} - {master}), "the failover must precede the stop")
                space.await_pods(pods)

            down = "vedette-1" if self.master() == "vedette-0" else "vedette-0"
            space.signal(down, "STOP")
            wait_until(f"{down} is not ready", lambda: not is_ready(space.pods()[down]))
            change = "--set=server.podAnnotations.restart=now"
            self.assert_fails(f"while {down} is not ready", *self.upgrade(change))
            run(*self.upgrade("--set=masterService.annotations.restarts=nothing"))
            run(*self.upgrade(change, "--set=pauseRollout=true"))
            self.assert_fails(f"while {down} is not ready", *self.upgrade("--set=pauseRollout=false"))
            self.assertTrue(is_ready(space.pods()["vedette-2"]))

            with writing(self, "deleted pod while another is down", pause_seconds_max=20):
                self.assertIn("timed out", space.attempt("delete", "pod", "vedette-2", "--timeout=25s").stdout)
                self.assertEqual("PONG", self.cli("vedette-2", "ping"))
                space.signal(down, "CONT")
                wait_until("all pods are ready", lambda: sum(map(is_ready, space.pods().values())) == pods)
                self.assertNotIn("zombie", space.execute(down, "sh", "-c", "grep State /proc/[0-9]*/status").stdout)
                self.deploy(self.upgrade("--set=pauseRollout=false"), pods)

    def test_one_stop_at_a_time_in_nodes_mode(self) -> None:
        self.stop_one_at_a_time("nodes", pods=3)

    def test_one_stop_at_a_time_in_quorum_mode(self) -> None:
        self.stop_one_at_a_time("quorum", pods=6)
