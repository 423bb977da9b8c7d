package dev.vedette.search.cluster;

import dev.vedette.search.document.Digest;
import dev.vedette.search.schema.DefinitionWriter;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.wire.resp.RespEncoder;
import java.nio.ByteBuffer;
import java.util.Set;

/** Detects shards whose indexes have the same name but different definitions, so that their rows are never merged. */
record DefinitionDigest(int attributes, long checksum) {

    static DefinitionDigest of(IndexDefinition index) {
        return of(index, index.attributes().size());
    }

    /** Returns whether the index has this definition, apart from any attributes that FT.ALTER has added since. */
    boolean matches(IndexDefinition index) {
        return attributes <= index.attributes().size() && equals(of(index, attributes));
    }

    /** Omits the options, which FT.ALTER and a restart may change. */
    private static DefinitionDigest of(IndexDefinition index, int attributes) {
        byte[] hash = sha256(RespEncoder.commandBytes(DefinitionWriter.command(new IndexDefinition(
                index.name(),
                index.keyType(),
                index.prefixes(),
                index.filter(),
                index.language(),
                index.languageField(),
                index.defaultScore(),
                index.scoreField(),
                index.stopWords(),
                Set.of(),
                index.attributes().subList(0, attributes)))));
        return new DefinitionDigest(attributes, ByteBuffer.wrap(hash).getLong() >>> 1);
    }

    /** The hash is cryptographic, because the client's permissions were checked against the sender's prefixes. */
    private static byte[] sha256(byte[] bytes) {
        return Digest.sha256().digest(bytes);
    }
}
