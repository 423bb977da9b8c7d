package dev.vedette.store.persistence.aof;

import dev.vedette.net.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The manifest's token for the replicas' listening addresses: {@code 10.0.0.2:6379,10.0.0.3:6379}. */
final class ReplicaList {

    private static final Pattern FORM = Pattern.compile("([\\w.:%\\[\\]-]+):([1-9][0-9]{0,4})");
    private static final int PORT_MAX = 65535;
    /** Keeps the manifest line below Redis's limit of 1,024 characters. */
    private static final int LIST_CHARS_MAX = 512;

    private ReplicaList() {}

    /** Joins as many addresses as fit. Replicas can announce arbitrary text, so malformed addresses are skipped. */
    static String join(List<HostPort> replicas) {
        StringJoiner word = new StringJoiner(",");
        for (HostPort replica : replicas) {
            String text = replica.toString();
            if (FORM.matcher(text).matches() && word.length() + text.length() < LIST_CHARS_MAX) {
                word.add(text);
            }
        }
        return word.toString();
    }

    static List<HostPort> split(String word) {
        List<HostPort> replicas = new ArrayList<>();
        for (String text : word.split(",")) {
            Matcher parts = FORM.matcher(text);
            if (parts.matches() && Integer.parseInt(parts.group(2)) <= PORT_MAX) {
                replicas.add(new HostPort(parts.group(1), Integer.parseInt(parts.group(2))));
            }
        }
        return List.copyOf(replicas);
    }
}
