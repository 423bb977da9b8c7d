package dev.vedette.testkit.filesystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** A directory in which a chosen operation fails, and which knows the changes that have not been fsynced. Thread-safe. */
public final class FaultyDisk {

    enum Operation {
        CREATE,
        WRITE,
        TRUNCATE,
        RENAME,
        DELETE,
        FSYNC
    }

    /** The error of the chosen operation, and its effect on later ones. */
    public enum Fault {
        /** Every later write fails too, as on a disk that stays full. */
        ENOSPC("No space left on device", Set.of(Operation.WRITE)),
        /** Later operations succeed, which exposes code that goes on as if nothing had happened. */
        EIO("Input/output error", Set.of()),
        /** Every later operation fails too. */
        LASTING_EIO("Input/output error", Set.of(Operation.values()));

        private final String message;

        @SuppressWarnings("ImmutableEnumChecker") // Set.of
        private final Set<Operation> lasting;

        Fault(String message, Set<Operation> lasting) {
            this.message = message;
            this.lasting = lasting;
        }
    }

    private final Path root;
    private final Set<Path> unsyncedContents = new HashSet<>();
    private final Set<Path> unsyncedNames = new HashSet<>();
    private final Set<Path> undeleted = new HashSet<>();
    private final Set<String> neverTorn = new HashSet<>();
    private Random random = new Random(0);
    private Fault fault = Fault.EIO;
    private int failingOperation = Integer.MAX_VALUE;
    private int operations;
    private String injected = "no fault";

    FaultyDisk(Path root) {
        this.root = root;
    }

    /** Returns the directory. Only paths that are derived from this one are affected. */
    public Path root() {
        return root;
    }

    /** Fails the operation with this number, counted from now and from 0. The seed decides how much a failed write stores. */
    public synchronized void fail(int operation, Fault error, long seed) {
        failingOperation = operations + operation;
        fault = error;
        random = new Random(seed);
    }

    /** Makes a failed write to a file of this name store nothing. The OS never completes an overwrite within one sector partly. */
    public synchronized void neverTear(String fileName) {
        neverTorn.add(fileName);
    }

    public synchronized void heal() {
        failingOperation = Integer.MAX_VALUE;
    }

    /** Returns the number of creations, writes, truncations, renames, deletes and fsyncs so far. */
    public synchronized int operations() {
        return operations;
    }

    /** Returns the files and directories whose contents or names a power loss could undo. */
    public synchronized List<Path> unsynced() {
        Set<Path> all = new HashSet<>(unsyncedContents);
        all.addAll(unsyncedNames);
        return all.stream().filter(Files::exists).toList();
    }

    /** Returns whether a delete of this file or directory has failed. */
    synchronized boolean isUndeleted(Path path) {
        return undeleted.contains(path);
    }

    synchronized void attempt(Operation operation, Path path) throws IOException {
        int number = operations++;
        if (number == failingOperation) {
            injected = fault + " at " + operation + " of " + root.relativize(path);
        }
        if (number == failingOperation || (number > failingOperation && fault.lasting.contains(operation))) {
            if (operation == Operation.DELETE) {
                undeleted.add(path);
            }
            throw new IOException(fault.message);
        }
        switch (operation) {
            case CREATE, RENAME -> unsyncedNames.add(path);
            case DELETE -> {}
            case WRITE, TRUNCATE -> unsyncedContents.add(path);
            case FSYNC -> {
                unsyncedContents.remove(path);
                unsyncedNames.removeIf(name -> path.equals(name.getParent()));
            }
        }
    }

    synchronized void renamed(Path source, Path target) {
        unsyncedContents.remove(target);
        if (unsyncedContents.remove(source)) {
            unsyncedContents.add(target);
        }
    }

    synchronized int tornLength(Path path, int length) {
        return length == 0 || neverTorn.contains(String.valueOf(path.getFileName())) || random.nextBoolean()
                ? 0
                : random.nextInt(length);
    }

    /** Describes the fault that has been injected. */
    @Override
    public synchronized String toString() {
        return injected;
    }
}
