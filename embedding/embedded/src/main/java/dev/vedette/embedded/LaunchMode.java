package dev.vedette.embedded;

/** Selects the JVM in which the nodes run. They need JDK 25 or later. */
public enum LaunchMode {
    /** {@link #IN_PROCESS} on JDK 25 and later, otherwise {@link #CHILD_PROCESS}. */
    AUTO,
    /** In this JVM, in a class loader that shares no library with the application. */
    IN_PROCESS,
    /** In one child JVM per deployment, which exits when this JVM does, even if this JVM is killed. */
    CHILD_PROCESS
}
