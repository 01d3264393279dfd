package dev.paxoskv.node.tools.backup.s3;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.Abortable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/**
 * Fails a response whose connection broke within the headers. Java's HTTP client takes it for a complete one without a body,
 * and the SDK for an empty object or an empty listing.
 */
final class CutHeaders implements ExecutionInterceptor {
    private static final int OK = 200;

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
            Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
        SdkHttpResponse response = context.httpResponse();
        try {
            if (response.statusCode() < OK || (response.isSuccessful() && lacksTag(context))) {
                throw cut();
            }
            SdkHttpMethod method = context.httpRequest().method();
            boolean needsBody =
                    response.isSuccessful() && (method == SdkHttpMethod.GET || method == SdkHttpMethod.POST);
            if (!needsBody || header(response, "Content-Length").equals("0")) {
                return context.responseBody();
            }
            InputStream content = context.responseBody().orElseThrow(CutHeaders::cut);
            PushbackInputStream body = new PushbackInputStream(content);
            int first = body.read();
            if (first < 0) {
                throw cut();
            }
            body.unread(first);
            return Optional.of(
                    content instanceof Abortable connection ? AbortableInputStream.create(body, connection) : body);
        } catch (IOException e) {
            throw SdkClientException.create(e.getMessage(), e);
        }
    }

    private static boolean lacksTag(Context.ModifyHttpResponse context) {
        return context.request() instanceof UploadPartRequest
                && header(context.httpResponse(), "ETag").matches("(\"[^\"]*)?");
    }

    private static String header(SdkHttpResponse response, String name) {
        return response.firstMatchingHeader(name).orElse("");
    }

    private static EOFException cut() {
        return new EOFException("the connection was closed within the headers of the response");
    }
}
