package dev.vedette.testkit;

/** The implementation that a {@link Node} runs. A test that passes with both shows that it expects Redis's behaviour. */
public enum Maker {
    VEDETTE,
    REDIS;

    /** Returns the program's path, or its name on PATH. */
    String program(Node.Kind kind) {
        String suffix = kind == Node.Kind.SERVER ? "-server" : "-sentinel";
        return this == REDIS
                ? "redis" + suffix
                : Checkout.bin("vedette" + suffix).toString();
    }
}
