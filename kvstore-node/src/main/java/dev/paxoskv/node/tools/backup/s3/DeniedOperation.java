package dev.paxoskv.node.tools.backup.s3;

import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;

/** Adds the operation to the message of a denied request, because many services do not say which permission is missing. */
final class DeniedOperation implements ExecutionInterceptor {
    private static final int FORBIDDEN = 403;

    @Override
    public Throwable modifyException(Context.FailedExecution failed, ExecutionAttributes attributes) {
        if (failed.exception() instanceof AwsServiceException denied
                && denied.statusCode() == FORBIDDEN
                && denied.awsErrorDetails() != null) {
            String message = denied.awsErrorDetails().errorMessage() + " (operation "
                    + attributes.getAttribute(SdkExecutionAttribute.OPERATION_NAME) + ")";
            return denied.toBuilder()
                    .awsErrorDetails(denied.awsErrorDetails().toBuilder()
                            .errorMessage(message)
                            .build())
                    .build();
        }
        return failed.exception();
    }
}
