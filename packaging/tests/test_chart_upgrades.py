"""Upgrades of a running release, and back. OLD_IMAGE is its image, whose tag is the released commit."""
import os

from chart_case import ChartCase, image_option
from writes import writing


class ChartUpgradesTest(ChartCase):

    def upgrade_and_roll_back(self, values: str, pods: int) -> None:
        chart, cluster = self.released_chart(os.environ["OLD_IMAGE"].rpartition(":")[2]), "mode=cluster" in values
        with self.namespace() as space:
            self.deploy([*self.helm(values, chart), image_option("OLD_IMAGE")], pods)
            for event, command, image in [("upgrade", self.upgrade(image_option()), "IMAGE"), ("rollback", self.rollback(1), "OLD_IMAGE")]:
                with writing(self, event, cluster):
                    self.deploy(command, pods)
                self.assertEqual({os.environ[image]}, {pod["spec"]["containers"][0]["image"] for pod in space.pods().values()})

    def test_upgrade_in_standalone_mode(self) -> None:
        self.upgrade_and_roll_back("mode=standalone", pods=2)

    def test_upgrade_in_sentinel_mode(self) -> None:
        self.upgrade_and_roll_back("mode=sentinel,console.enabled=false", pods=6)

    def test_upgrade_in_quorum_mode(self) -> None:
        self.upgrade_and_roll_back("mode=quorum,console.enabled=false", pods=6)

    def test_upgrade_in_cluster_mode(self) -> None:
        self.upgrade_and_roll_back("mode=cluster,console.enabled=false,cluster.shards=2", pods=4)
