package dev.vedette.store.persistence.aof;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A replica's listening address. The manifest lists them in one token: {@code 10.0.0.2:6379,10.0.0.3:6379}. */
public record ReplicaAddress(String host, int port) {

    private static final Pattern FORM = Pattern.compile("([\\w.:%\\[\\]-]+):([1-9][0-9]{0,4})");
    private static final int PORT_MAX = 65535;
    /** Keeps the manifest line below Redis's limit of 1,024 characters. */
    private static final int LIST_CHARS_MAX = 512;

    /** Joins as many addresses as fit. Replicas can announce arbitrary text, so malformed addresses are skipped. */
    static String join(List<ReplicaAddress> replicas) {
        StringJoiner word = new StringJoiner(",");
        for (ReplicaAddress replica : replicas) {
            String text = replica.toString();
            if (FORM.matcher(text).matches() && word.length() + text.length() < LIST_CHARS_MAX) {
                word.add(text);
            }
        }
        return word.toString();
    }

    static List<ReplicaAddress> split(String word) {
        List<ReplicaAddress> replicas = new ArrayList<>();
        for (String text : word.split(",")) {
            Matcher parts = FORM.matcher(text);
            if (parts.matches() && Integer.parseInt(parts.group(2)) <= PORT_MAX) {
                replicas.add(new ReplicaAddress(parts.group(1), Integer.parseInt(parts.group(2))));
            }
        }
        return List.copyOf(replicas);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
