package dev.vedette.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.http.HttpServer;
import java.util.List;
import jdk.net.ExtendedSocketOptions;

/**
 * Configures TCP keepalive (tcp-keepalive) as Redis does: the first probe is sent after the configured idle time, and
 * the kernel drops the connection after three unanswered probes at a third of that interval. Vert.x alone would use the
 * OS default of two hours.
 */
public final class KeepAlive {

    /** The default of {@code tcp-keepalive}. */
    public static final int DEFAULT_SECONDS = 300;

    private static final int PROBES = 3;

    /** Linux refuses a longer time. */
    private static final int SECONDS_MAX = Short.MAX_VALUE;

    /**
     * Each native transport has its own option constants. They are looked up by name because their classes may be
     * absent.
     */
    private static final List<String> NATIVE =
            List.of("io.netty.channel.uring.IoUringChannelOption#", "io.netty.channel.epoll.EpollChannelOption#");

    private KeepAlive() {}

    /** Makes the server probe its clients after the default time. */
    public static HttpServer enable(HttpServer server) {
        return server.connectionHandler(accepted -> set(VertxInternals.channel(accepted), DEFAULT_SECONDS));
    }

    /** Configures a TCP channel, unless it has closed. With 0 seconds, the kernel sends no probes. */
    public static void set(Channel channel, int configuredSeconds) {
        if (configuredSeconds <= 0 || !channel.isOpen()) {
            return;
        }
        ChannelConfig config = channel.config();
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        int seconds = Math.min(configuredSeconds, SECONDS_MAX);
        int interval = Math.max(1, seconds / PROBES);
        String transport = channel.getClass().getPackageName();
        for (String options : NATIVE) {
            if (options.startsWith(transport + ".")) {
                config.setOption(ChannelOption.<Integer>valueOf(options + "TCP_KEEPIDLE"), seconds);
                config.setOption(ChannelOption.<Integer>valueOf(options + "TCP_KEEPINTVL"), interval);
                config.setOption(ChannelOption.<Integer>valueOf(options + "TCP_KEEPCNT"), PROBES);
                return;
            }
        }
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), seconds);
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), interval);
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
    }
}
