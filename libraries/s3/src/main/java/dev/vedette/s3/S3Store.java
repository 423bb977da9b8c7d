package dev.vedette.s3;

import dev.vedette.archive.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * An {@link ObjectStore} below a prefix of a bucket. The SDK retries throttled requests and lost replies.
 *
 * @param partBytes a larger file is uploaded in parts of this size, or larger ones if it would have too many
 */
record S3Store(S3Client client, String bucket, String prefix, int partBytes) implements ObjectStore {
    static final int PART_BYTES = 16 << 20;
    private static final int PARTS_MAX = 10_000;

    @FunctionalInterface
    private interface Request<T> {
        T send() throws IOException;
    }

    private static <T> T call(Request<T> request) throws IOException {
        try {
            return request.send();
        } catch (SdkException failure) {
            throw failure(failure);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    static IOException failure(SdkException cause) {
        for (Throwable inner = cause; inner != null; inner = inner.getCause()) {
            if (inner instanceof UnknownHostException) {
                return new IOException("cannot resolve " + inner.getMessage(), cause);
            }
        }
        String message = cause instanceof S3Exception refusal && refusal.awsErrorDetails() != null
                ? "status " + refusal.statusCode() + " "
                        + refusal.awsErrorDetails().errorCode() + " "
                        + refusal.awsErrorDetails().errorMessage()
                : String.valueOf(cause.getMessage());
        return new IOException(
                message.startsWith("Unable to load credentials")
                        ? "no S3 credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile or a role"
                        : message.replace(" null", ""),
                cause);
    }

    @Override
    public void put(String name, Path file) throws IOException {
        call(() -> Files.size(file) <= partBytes
                ? client.putObject(put -> put.bucket(bucket).key(prefix + name), RequestBody.fromFile(file))
                : putInParts(prefix + name, file));
    }

    private Object putInParts(String key, Path file) throws IOException {
        String id = client.createMultipartUpload(start -> start.bucket(bucket).key(key))
                .uploadId();
        int eachBytes = Math.toIntExact(Math.max(partBytes, Math.ceilDiv(Files.size(file), PARTS_MAX)));
        try (InputStream in = Files.newInputStream(file)) {
            List<CompletedPart> parts = new ArrayList<>();
            byte[] buffer = new byte[eachBytes];
            for (int count = in.readNBytes(buffer, 0, eachBytes);
                    count > 0;
                    count = in.readNBytes(buffer, 0, eachBytes)) {
                int number = parts.size() + 1;
                RequestBody body = RequestBody.fromContentProvider(
                        ContentStreamProvider.fromByteArrayUnsafe(
                                count == eachBytes ? buffer : Arrays.copyOf(buffer, count)),
                        count,
                        "application/octet-stream");
                String tag = client.uploadPart(
                                part -> part.bucket(bucket)
                                        .key(key)
                                        .uploadId(id)
                                        .partNumber(number),
                                body)
                        .eTag();
                parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
            }
            return client.completeMultipartUpload(
                    end -> end.bucket(bucket).key(key).uploadId(id).multipartUpload(all -> all.parts(parts)));
        } catch (SdkException | IOException failure) {
            try {
                client.abortMultipartUpload(
                        abort -> abort.bucket(bucket).key(key).uploadId(id));
            } catch (SdkException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            throw failure;
        }
    }

    @Override
    public void get(String name, Path file) throws IOException {
        Files.deleteIfExists(file);
        call(() -> {
            try {
                return client.getObject(get -> get.bucket(bucket).key(prefix + name), ResponseTransformer.toFile(file));
            } catch (NoSuchKeyException missing) {
                throw new NoSuchFileException(name);
            }
        });
    }

    private Stream<ListObjectsV2Response> pages(String start) {
        return client
                .listObjectsV2Paginator(
                        list -> list.bucket(bucket).prefix(prefix + start).delimiter("/"))
                .stream();
    }

    @Override
    public List<Entry> list(String directory, String namePrefix) throws IOException {
        return call(() -> pages(directory + namePrefix)
                .flatMap(page -> page.contents().stream())
                .map(object -> new Entry(object.key().substring((prefix + directory).length()), object.size()))
                .toList());
    }

    @Override
    public List<String> directories(String directory) throws IOException {
        return call(() -> pages(directory)
                .flatMap(page -> page.commonPrefixes().stream())
                .map(common -> common.prefix()
                        .substring(
                                (prefix + directory).length(), common.prefix().length() - 1))
                .toList());
    }

    @Override
    public void delete(String name) throws IOException {
        call(() -> client.deleteObject(delete -> delete.bucket(bucket).key(prefix + name)));
    }

    @Override
    public void close() {
        client.close();
    }
}
