package dev.vedette.system.resharding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code vedette cluster restore} with files that hold more than keys in RDB format. */
class ClusterRestoreIT {

    private static final String KEY_AND_END = "\0\1k\1v\377" + "\0".repeat(8);
    private static final String INDEX_RECORD =
            "\367\201\176\337\342\235\327\261\320\27\2\1\2\2\5\6users\0\2\7\5\7orders\0\2\7\0";

    @TempDir
    Path directory;

    @Test
    void replaysTheCommandsAfterAPreambleAndRefusesASearchIndex() throws Exception {
        ClusterTool cluster = new ClusterTool();
        try (Deployment deployment = InProcess.deployment(directory)) {
            Node node = deployment.startClusterNodes(1).getFirst();
            cluster.expect(0, "Created", "create", "--replicas", 0, node);

            Path indexed = write("indexed.rdb", "REDIS0009" + INDEX_RECORD + KEY_AND_END);
            cluster.expect(1, "the search index \"users\"", "restore", "--no-backup", node, indexed);

            Path aof = write("shard.aof", "REDIS0009" + KEY_AND_END + "*3\r\n$6\r\nAPPEND\r\n$1\r\nk\r\n$1\r\nw\r\n");
            write("cluster.json", "{\"format\":1,\"shards\":[{\"file\":\"shard.aof\",\"slots\":\"0-16383\"}]}");
            cluster.expect(2, "standard output", "backup", node, "-");
            cluster.expect(1, "may list only RDB files", "restore", "--no-backup", node, directory);
            assertEquals("0", cluster.text(node, "DBSIZE"));

            // A replay takes over the JVM's logging, so it needs a process.
            cluster.tool("restore", "--no-backup", "--allow-memory-only", node, aof)
                    .in(directory)
                    .output();
            assertEquals("vw", cluster.text(node, "GET", "k"));
        }
    }

    private Path write(String name, String bytes) throws IOException {
        return Files.write(directory.resolve(name), ByteText.bytes(bytes));
    }
}
