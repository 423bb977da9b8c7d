package dev.vedette.search.suggest;

import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.ModuleCommand;
import dev.vedette.store.extension.ModuleType;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Redis's stored form of a dictionary: a count, then each text and score. Version 1, which every Redis loads, adds the payload.
 * Version 2 adds a number that suggestions do not use. Strings end with a NUL.
 */
public record DictionaryType(List<ModuleCommand> commands) implements ModuleType<Dictionary> {

    static final String NAME = "trietype0";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean redisCanCopy() {
        return false;
    }

    @Override
    public int version() {
        return 1;
    }

    @Override
    public void writeFields(Dictionary dictionary, ModuleWriter out) throws IOException {
        out.unsigned(dictionary.size());
        for (Dictionary.Page page : dictionary.pagesFrom("")) {
            for (Suggestion entry : page.entries()) {
                out.string(terminated(entry.text()));
                out.doubleValue(entry.score());
                out.string(terminated(entry.payload()));
            }
        }
    }

    @Override
    public @Nullable Value readFields(ModuleReader in, Consumer<Value> attach) throws IOException {
        if (in.version() > 2) {
            return null;
        }
        in.commit();
        Dictionary dictionary = new Dictionary();
        boolean attached = false;
        for (long left = in.unsigned(); left != 0; left--) {
            byte[] text = readString(in);
            float score = (float) in.doubleValue();
            byte[] payload = in.version() > 0 ? readString(in) : new byte[0];
            if (in.version() > 1) {
                in.unsigned();
            }
            dictionary.compute(text, _ -> Suggestion.of(text, score, payload));
            if (!attached && dictionary.blobBytes() > Entries.PACKED_VALUE_BYTES_MAX) {
                attach.accept(dictionary);
                attached = true;
            }
        }
        return dictionary;
    }

    private static byte[] terminated(byte[] string) {
        return Arrays.copyOf(string, string.length + 1);
    }

    private static byte[] readString(ModuleReader in) throws IOException {
        byte[] string = in.string();
        return Arrays.copyOf(string, Math.max(0, string.length - 1));
    }
}
