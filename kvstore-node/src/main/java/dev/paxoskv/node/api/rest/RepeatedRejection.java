package dev.paxoskv.node.api.rest;

import dev.paxoskv.node.api.limits.HeadLimit;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the next requests of a connection with HTTP/1.1 before Vert.x sees them. It is only in the pipeline while no request
 * is being served, so that responses keep their order.
 */
final class RepeatedRejection extends ChannelInboundHandlerAdapter {
    private final Function<HttpRequest, @Nullable FullHttpResponse> rule;
    private boolean discards;

    /** @param rule returns null for a request that must be served */
    RepeatedRejection(Function<HttpRequest, @Nullable FullHttpResponse> rule) {
        this.rule = rule;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
        if (part instanceof HttpRequest head) {
            boolean isUsual = head.decoderResult().isSuccess()
                    && HttpUtil.isKeepAlive(head)
                    && context.channel().isWritable();
            FullHttpResponse rejection = isUsual ? rule.apply(head) : null;
            if (rejection == null) {
                context.pipeline().remove(this);
                context.fireChannelRead(part);
            } else {
                discards = true;
                var _ = context.writeAndFlush(rejection);
            }
        } else if (discards && part instanceof HttpContent content) {
            content.release();
            HeadLimit limit = HeadLimit.of(context.channel());
            if (limit != null && content instanceof LastHttpContent) {
                limit.complete(false); // until here, the body has the deadline of a head
            }
        } else {
            context.fireChannelRead(part);
        }
    }
}
