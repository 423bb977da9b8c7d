package dev.vedette.launcher.toolhost;

import dev.vedette.commands.Args;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.type.DataTypes;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.wire.rdb.DumpPayload;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Judges types and index definitions by this build's extensions. vedette-takeover matches "Vedette has no commands". */
final class UnusableParts implements ServerEngine.UnusableData {

    private static final int SHOWN_NAME_BYTES = 100;

    /** The first finding for each type and index. */
    private final Map<String, String> findings = new ConcurrentSkipListMap<>();

    @Override
    public void addKey(byte[] key, String type) {
        if (!DataTypes.hasModuleType(type)) {
            findings.computeIfAbsent(
                    type, _ -> "Vedette has no commands for keys of the type " + type + ", such as " + quote(key));
        }
    }

    @Override
    public void addCommand(byte[][] command) {
        Args args = Args.of(command);
        if (command.length > 3 && (args.is(0, "restore") || args.is(0, "restore-asking"))) {
            DumpPayload.opaqueType(command[3]).ifPresent(type -> addKey(command[1], type));
        } else if (command.length > 1 && args.latin(0).regionMatches(true, 0, "FT.", 0, 3)) {
            String error = InstalledExtensions.definitionError(args);
            if (error != null) {
                String index = quote(command[1]);
                findings.putIfAbsent(index, "Vedette cannot reproduce the search index " + index + " (" + error + ")");
            }
        }
    }

    @Override
    public List<String> describe() {
        return List.copyOf(findings.values());
    }

    private static String quote(byte[] name) {
        return Quoting.quote(Arrays.copyOf(name, Math.min(name.length, SHOWN_NAME_BYTES)));
    }
}
