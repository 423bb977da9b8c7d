package dev.vedette.console.access;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.vedette.console.outbound.HttpClients;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.util.concurrent.TimeUnit;

/** Sends the Nimbus SDK's requests with the non-blocking Vert.x client. Does not follow redirects. */
record ProviderHttp(HttpClients client) {

    private static final long TIMEOUT_MILLIS = 10_000;
    private static final int BODY_BYTES_MAX = 1 << 20;

    /** Parses a response, whatever its status. */
    @FunctionalInterface
    interface Parser<T> {
        T parse(HTTPResponse response) throws java.text.ParseException, com.nimbusds.oauth2.sdk.ParseException;
    }

    /** Fetches a document that needs no credentials. Any status other than 200 is a failure. */
    <T> Future<T> get(String step, URI url, Parser<T> parser) {
        return send(step, new HTTPRequest(HTTPRequest.Method.GET, url), response -> {
            if (response.getStatusCode() != 200) {
                throw new SsoException("HTTP status " + response.getStatusCode());
            }
            return parser.parse(response);
        });
    }

    /** Sends a request. Every failure becomes an {@link SsoException} that names the step and the URL. */
    <T> Future<T> send(String step, HTTPRequest request, Parser<T> parser) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(request.getMethod().name()))
                .setAbsoluteURI(request.getURL())
                .setConnectTimeout(TIMEOUT_MILLIS)
                .putHeader("Accept", "application/json, */*;q=0.5")
                .putHeader("User-Agent", "vedette-console");
        request.getHeaderMap().forEach((name, values) -> options.putHeader(name, String.join(", ", values)));
        return client.request(options)
                .compose(open -> (request.getBody() == null ? open.send() : open.send(request.getBody()))
                        .compose(response -> read(open, response))
                        .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .onFailure(cause -> open.reset()))
                .map(response -> {
                    try {
                        return parser.parse(response);
                    } catch (java.text.ParseException | com.nimbusds.oauth2.sdk.ParseException e) {
                        throw new SsoException("invalid response: " + e.getMessage());
                    }
                })
                .recover(cause -> Future.failedFuture(
                        new SsoException(step + " at " + request.getURL() + " failed: " + HttpClients.reason(cause))));
    }

    private static Future<HTTPResponse> read(HttpClientRequest request, HttpClientResponse response) {
        return Future.future(done -> {
            Buffer body = Buffer.buffer();
            response.exceptionHandler(done::tryFail);
            response.handler(chunk -> {
                if (body.length() + chunk.length() > BODY_BYTES_MAX) {
                    done.tryFail("the response is larger than " + BODY_BYTES_MAX + " bytes");
                    request.reset();
                } else {
                    body.appendBuffer(chunk);
                }
            });
            response.endHandler(ended -> {
                HTTPResponse result = new HTTPResponse(response.statusCode());
                response.headers().forEach(header -> result.setHeader(header.getKey(), header.getValue()));
                result.setBody(body.toString());
                done.tryComplete(result);
            });
        });
    }
}
