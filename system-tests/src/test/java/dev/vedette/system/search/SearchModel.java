package dev.vedette.system.search;

import static dev.vedette.system.search.ModelDocument.FIELDS;
import static dev.vedette.system.search.ModelDocument.pick;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A keyspace with an index of the hashes under {@code h:} and an index of the JSON documents under {@code j:}. Each write
 * goes to a server and to the model.
 */
final class SearchModel {

    private static final int HASH_TAGS = 12;
    private static final int KEYS_PER_HASH_TAG = 5;
    private static final long DAY_MILLIS = 86_400_000;

    private final Random random;
    private final Map<String, ModelDocument> documents = new TreeMap<>();
    private int version;

    SearchModel(Random random) {
        this.random = random;
    }

    /** Queries use these aliases. */
    static String alias(boolean json) {
        return json ? "json" : "hash";
    }

    /** Returns the documents that an index must contain, by key. */
    Map<String, ModelDocument> indexed(boolean json) {
        Map<String, ModelDocument> indexed = new TreeMap<>();
        documents.forEach((key, document) -> {
            if (document.json == json && key.startsWith(prefix(json)) && document.isValid()) {
                indexed.put(key, document);
            }
        });
        return indexed;
    }

    /** Creates an index in two steps, so that FT.ALTER must also be persisted and replicated. */
    static void createIndex(RedirectedClient client, int port, boolean json) throws IOException {
        String index = alias(json) + "-index";
        client.call(
                port,
                "FT.CREATE",
                index,
                "ON",
                alias(json),
                "PREFIX",
                1,
                prefix(json),
                "SCHEMA",
                schema(
                        json,
                        "title AS title TEXT WEIGHT 2",
                        "body AS body TEXT NOSTEM",
                        "tags AS tags TAG INDEXMISSING",
                        "price AS price NUMERIC",
                        "rank AS rank NUMERIC SORTABLE",
                        "version AS version NUMERIC"));
        String flat = " VECTOR FLAT 6 TYPE FLOAT32 DIM 3 DISTANCE_METRIC ";
        client.call(
                port,
                "FT.ALTER",
                index,
                "SCHEMA",
                "ADD",
                schema(
                        json,
                        "place AS place GEO",
                        "vector AS l2" + flat + "L2",
                        "vector AS ip" + flat + "IP",
                        "vector AS cosine" + flat + "COSINE"));
        client.call(port, "FT.ALIASADD", alias(json), index);
    }

    private static List<String> schema(boolean json, String... attributes) {
        return Stream.of(attributes)
                .flatMap(each -> Stream.of(((json ? "$." : "") + each).split(" ")))
                .toList();
    }

    /** Changes a field that no index reads, if the key exists. Does not use the model, so it may run on any thread. */
    static void writeNoise(RedirectedClient client, int port, Random random) throws IOException {
        boolean json = random.nextBoolean();
        String key = key(prefix(json), random.nextInt(HASH_TAGS), random);
        // A missing key or a key of the other type gives an error, and changes nothing.
        if (json) {
            client.attempt(port, "JSON.SET", key, "$.noise", random.nextInt(), "XX");
        } else {
            client.attempt(port, "HSETEX", key, "FXX", "FIELDS", 1, "noise", random.nextInt());
        }
    }

    /** Makes one random change. */
    void write(RedirectedClient client, int port) throws IOException {
        boolean json = random.nextBoolean();
        int hashTag = random.nextInt(HASH_TAGS);
        String key = key(prefix(json), hashTag, random);
        ModelDocument document = documents.get(key);
        if (document == null) {
            create(client, port, key, json);
            return;
        }
        switch (random.nextInt(14)) {
            case 0 -> {
                client.call(port, pick(random, List.of("DEL", "UNLINK")), key);
                documents.remove(key);
            }
            case 1 -> {
                String target = key(pick(random, List.of("h:", "j:", "other:")), hashTag, random);
                client.call(port, "RENAME", key, target);
                documents.remove(key);
                documents.put(target, document);
            }
            case 2 -> {
                long at = soon();
                client.call(port, "PEXPIREAT", key, at);
                awaitTime(at);
                documents.remove(key);
            }
            case 3 -> client.call(port, "PEXPIRE", key, DAY_MILLIS);
            case 4 -> {
                client.call(port, "DEL", key);
                create(client, port, key, json);
            }
            case 5, 6, 7 -> removeField(client, port, key, document);
            case 8 -> client.call(port, "DEBUG", "SET-ACTIVE-EXPIRE", random.nextInt(4) == 0 ? 1 : 0);
            default -> setField(client, port, key, document);
        }
    }

    private void create(RedirectedClient client, int port, String key, boolean json) throws IOException {
        ModelDocument document = new ModelDocument(json);
        document.setVersion(++version);
        List<String> fields = new ArrayList<>(List.of("version"));
        for (String field : FIELDS) {
            if (random.nextInt(6) > 0) {
                document.randomize(field, random);
            }
            if (document.has(field) || (json && random.nextBoolean())) {
                fields.add(field);
            }
        }
        if (json) {
            client.call(
                    port,
                    "JSON.SET",
                    key,
                    "$",
                    "{\"noise\":0," + document.jsonObject(fields).substring(1));
        } else {
            client.call(port, "HSET", key, "noise", 0, document.hashArguments(fields));
        }
        documents.put(key, document);
    }

    private void setField(RedirectedClient client, int port, String key, ModelDocument document) throws IOException {
        String field = pick(random, FIELDS);
        document.randomize(field, random);
        document.setVersion(++version);
        List<String> changed = List.of(field, "version");
        if (document.json) {
            client.call(port, "JSON.MERGE", key, "$", document.jsonObject(changed));
        } else {
            client.call(port, "HSET", key, document.hashArguments(changed));
        }
    }

    private void removeField(RedirectedClient client, int port, String key, ModelDocument document) throws IOException {
        String field = pick(random, FIELDS);
        document.remove(field);
        if (document.json) {
            client.call(port, "JSON.DEL", key, "$." + field);
        } else if (random.nextInt(3) == 0) {
            client.call(port, "HDEL", key, field);
        } else {
            long at = soon();
            client.call(port, "HPEXPIREAT", key, at, "FIELDS", 1, field);
            awaitTime(at);
        }
    }

    /** The time is far enough ahead that the server usually indexes the TTL before it passes. */
    private static long soon() {
        return System.currentTimeMillis() + 4;
    }

    private static void awaitTime(long atMillis) {
        Eventually.holds("the TTL has passed", () -> assertTrue(System.currentTimeMillis() > atMillis + 1));
    }

    private static String prefix(boolean json) {
        return json ? "j:" : "h:";
    }

    /** RENAME keeps the hash tag, because it cannot change the slot. */
    private static String key(String prefix, int hashTag, Random random) {
        return prefix + "{" + hashTag + "}" + random.nextInt(KEYS_PER_HASH_TAG);
    }
}
