package dev.vedette.junit5;

/**
 * When a {@link VedetteTest} deletes all keys and functions and returns the clock to real time. In every mode, nodes that
 * a test has killed, paused or partitioned are recovered before the next test.
 */
public enum ResetMode {
    /** Before each test and its {@code BeforeEach} methods. This also deletes data that was loaded at start-up. */
    BEFORE_EACH_TEST,

    /** Once, before the class's {@code BeforeAll} methods and before a Spring context starts for it. */
    BEFORE_CLASS,

    /** Never. A {@linkplain VedetteTest#shared shared} deployment keeps its data from one class to the next. */
    NEVER
}
