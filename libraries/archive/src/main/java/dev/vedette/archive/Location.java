package dev.vedette.archive;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Where an archive is: a directory, or {@code s3://BUCKET/PREFIX?endpoint=URL&region=NAME}. */
public sealed interface Location {
    String SCHEME = "s3://";

    ObjectStore open() throws IOException;

    record Directory(Path path) implements Location {
        @Override
        public ObjectStore open() {
            return new DirectoryStore(path);
        }
    }

    /**
     * @param prefix empty, or ending with a slash
     * @param endpoint null for that of the environment, like the region
     */
    record Bucket(
            String name,
            String prefix,
            @Nullable URI endpoint,
            @Nullable String region) implements Location {
        @Override
        public ObjectStore open() throws IOException {
            return S3Library.buckets().open(this);
        }
    }

    /** Throws IllegalArgumentException with a message for the user. */
    static Location parse(String text) {
        if (!text.startsWith(SCHEME)) {
            if (text.contains("://")) {
                throw new IllegalArgumentException("An archive is in a directory or at s3://BUCKET/PREFIX");
            }
            return new Directory(Path.of(text));
        }
        Matcher url = Pattern.compile("([\\w.-]+)(?:/([^?]*))?(?:\\?(.*))?").matcher(text.substring(SCHEME.length()));
        if (!url.matches()) {
            throw new IllegalArgumentException("Specify s3://BUCKET/PREFIX. The credentials come from the environment");
        }
        Map<String, String> options = new HashMap<>();
        for (String option : url.group(3) == null ? new String[0] : url.group(3).split("&", -1)) {
            if (!option.matches("endpoint=https?://[\\w.:\\[\\]/-]+|region=[\\w-]+")) {
                throw new IllegalArgumentException(
                        "The options of an S3 address are endpoint=http[s]://HOST:PORT and region=NAME");
            }
            options.put(option.split("=", 2)[0], option.split("=", 2)[1]);
        }
        String prefix = Objects.requireNonNullElse(url.group(2), "").replaceAll("^/+|/+$", "");
        String endpoint = options.get("endpoint");
        return new Bucket(
                url.group(1),
                prefix.isEmpty() ? "" : prefix + "/",
                endpoint == null ? null : URI.create(endpoint),
                options.get("region"));
    }
}
