package dev.vedette.junit5.impl.spring;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The first server and the database of a Redis URL. Unlike {@link java.net.URI}, it accepts any host name or password. */
record RedisUrl(String address, Optional<Integer> database) {

    private static final Pattern URL = Pattern.compile(
            "(?:redis|valkey)s?(?:-sentinel)?://(?:.*@)?([^/?#,\\s]+)[^/?#]*(?:/(\\d{1,9}))?.*",
            Pattern.CASE_INSENSITIVE);

    static Optional<RedisUrl> parse(String text) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            return Optional.empty();
        }
        String server = url.group(1);
        return Optional.of(new RedisUrl(
                server.matches(".*:\\d+") ? server : server + ":6379",
                Optional.ofNullable(url.group(2)).map(Integer::valueOf)));
    }
}
