package dev.vedette.commands;

import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;

/**
 * Translates the internal commands with which Redis's search module propagates index changes, such as {@code _FT._CREATEIFNX}.
 * Their conditions can be dropped, because definitions from a master or an AOF are applied idempotently.
 */
@ApiStatus.Internal
public final class RedisIndexCommands {

    private static final int NAME_BYTES_MIN = "_FT.DROP".length();
    private static final int NAME_BYTES_MAX = "_FT._DROPINDEXIFX".length();

    private RedisIndexCommands() {}

    /** Returns the public command with the same effect, or else the same object. Cheap enough for every replicated command. */
    public static Args translate(Args command) {
        if (command.length(0) < NAME_BYTES_MIN || command.length(0) > NAME_BYTES_MAX) {
            return command;
        }
        // Depending on the edition, an internal name starts with "_FT." or "FT._".
        byte[] array = command.array(0);
        if (array[command.offset(0)] != '_' && array[command.offset(0) + 3] != '_') {
            return command;
        }
        String name = switch (command.latin(0).toUpperCase(Locale.ROOT).replaceFirst("^_", "")) {
            case "FT.CREATE", "FT._CREATEIFNX" -> "FT.CREATE";
            case "FT.ALTER", "FT._ALTERIFNX" -> "FT.ALTER";
            case "FT.DROP", "FT._DROPIFX" -> "FT.DROP";
            case "FT.DROPINDEX", "FT._DROPINDEXIFX" -> "FT.DROPINDEX";
            case "FT.ALIASADD", "FT._ALIASADDIFNX" -> "FT.ALIASADD";
            case "FT.ALIASDEL", "FT._ALIASDELIFX" -> "FT.ALIASDEL";
            case "FT.ALIASUPDATE" -> "FT.ALIASUPDATE";
            case "FT.SYNUPDATE" -> "FT.SYNUPDATE";
            default -> null;
        };
        if (name == null) {
            return command;
        }
        // Any deleted documents arrive as DELs.
        boolean keepsDocuments = name.startsWith("FT.DROP")
                && command.count() == 3
                && command.latin(2).equalsIgnoreCase("_FORCEKEEPDOCS");
        Args translated = Args.of(keepsDocuments ? "FT.DROPINDEX" : name);
        int count = keepsDocuments ? 2 : command.count();
        for (int i = 1; i < count; i++) {
            translated.add(command.bytes(i));
        }
        return translated;
    }
}
