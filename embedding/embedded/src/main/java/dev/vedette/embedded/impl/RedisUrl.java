package dev.vedette.embedded.impl;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first server, the database and the credentials of a Redis URL. Unlike {@link java.net.URI}, it accepts any host name
 * or password.
 */
public record RedisUrl(
        String address,
        Optional<Integer> database,
        @Nullable String username,
        @Nullable String password) {

    private static final Pattern URL = Pattern.compile(
            "(?:redis|valkey)s?(?:-sentinel)?://(?:(?:(?<user>[^:]*):)?(?<password>.*)@)?"
                    + "(?<server>[^/?#,\\s]+)[^/?#]*(?:/(?<database>\\d{1,9}))?.*",
            Pattern.CASE_INSENSITIVE);

    /** Returns empty if the text is not a Redis URL. */
    public static Optional<RedisUrl> parse(String text) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            return Optional.empty();
        }
        String server = url.group("server");
        return Optional.of(new RedisUrl(
                server.matches(".*:\\d+") ? server : server + ":6379",
                Optional.ofNullable(url.group("database")).map(Integer::valueOf),
                decode(url.group("user")),
                decode(url.group("password"))));
    }

    private static @Nullable String decode(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException literalPercentSign) {
            return text;
        }
    }
}
