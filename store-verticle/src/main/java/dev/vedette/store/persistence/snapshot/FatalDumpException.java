package dev.vedette.store.persistence.snapshot;

import dev.vedette.wire.rdb.ModuleRecord;
import java.io.IOException;

/** A dump that is intact but cannot be loaded by this server. The message starts with the line that Redis would log. */
final class FatalDumpException extends IOException {

    private static final long serialVersionUID = 1L;

    private static final String DUPLICATED_KEY = "Duplicated key found in RDB file";

    private final String line;

    FatalDumpException(String line) {
        super(line);
        this.line = line;
    }

    static FatalDumpException tooManyDatabases(int databases) {
        return new FatalDumpException("FATAL: Data file was created with a Redis server configured to handle more than "
                + databases + " databases. Exiting");
    }

    static FatalDumpException moduleData(ModuleRecord record, String content) {
        return new FatalDumpException("The RDB file contains AUX module data I can't load: no matching module '"
                + record.typeName() + "'. " + ModuleRecords.refusal(record, content));
    }

    static FatalDumpException duplicatedKey() {
        return new FatalDumpException(DUPLICATED_KEY);
    }

    /** Returns true if no server could load the dump, whatever its settings and modules. */
    boolean isDamage() {
        return line.equals(DUPLICATED_KEY);
    }

    @Override
    public String getMessage() {
        return line;
    }
}
