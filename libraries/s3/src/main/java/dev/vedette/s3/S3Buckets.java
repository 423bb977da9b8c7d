package dev.vedette.s3;

import dev.vedette.archive.Location;
import dev.vedette.archive.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Opens buckets with the SDK's chains of credentials and regions. */
public final class S3Buckets implements ObjectStore.Buckets {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    /** Instantiated by the service loader. */
    public S3Buckets() {}

    @Override
    public ObjectStore open(Location.Bucket bucket) throws IOException {
        URI endpoint = Optional.ofNullable(bucket.endpoint())
                .or(() -> variable("AWS_ENDPOINT_URL_S3")
                        .or(() -> variable("AWS_ENDPOINT_URL"))
                        .map(URI::create))
                .orElse(null);
        // Many compatible servers lack the newer checksums. The archive has its own.
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECT_TIMEOUT)
                        .socketTimeout(READ_TIMEOUT))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
        try {
            if (endpoint != null) {
                builder.endpointOverride(endpoint).forcePathStyle(true);
            }
            // The default chain would query the instance metadata service, which has no region for another endpoint.
            Optional<String> region = Optional.ofNullable(bucket.region()).or(() -> variable("AWS_REGION"));
            builder.region(region.map(Region::of)
                    .orElseGet(() ->
                            endpoint != null ? Region.US_EAST_1 : new DefaultAwsRegionProviderChain().getRegion()));
            return new S3Store(builder.build(), bucket.name(), bucket.prefix(), S3Store.PART_BYTES);
        } catch (SdkException unusable) {
            throw S3Store.failure(unusable);
        }
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }
}
