package dev.vedette.controller.simulation;

import dev.vedette.topology.FeatureLevel;

/** The configuration that a seed chooses. */
record Setup(boolean sharded, int serversPerShard, boolean fsyncAlways, boolean autoRecover, int featureLevel) {
    static final long DOWN_AFTER_MS = 2000;

    static Setup of(World world) {
        boolean sharded = world.chance(40);
        return new Setup(
                sharded,
                world.chance(70) ? 3 : sharded ? 2 : 5,
                world.chance(50),
                world.chance(10),
                world.chance(15) ? 0 : FeatureLevel.LATEST);
    }
}
