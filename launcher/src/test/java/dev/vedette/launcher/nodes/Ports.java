package dev.vedette.launcher.nodes;

/** Ports for nodes. */
public final class Ports {

    private Ports() {}

    /** The same as {@link dev.vedette.testkit.Ports#reserve}, which new tests use. */
    public static int free() {
        return dev.vedette.testkit.Ports.reserve();
    }
}
