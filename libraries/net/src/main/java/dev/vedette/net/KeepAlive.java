package dev.vedette.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.util.List;
import jdk.net.ExtendedSocketOptions;

/**
 * Configures TCP keepalive (tcp-keepalive) as Redis does: the first probe is sent after the configured idle time, and
 * the kernel drops the connection after three unanswered probes at a third of that interval. Vert.x alone would use the
 * OS default of two hours.
 */
public final class KeepAlive {

    private static final int PROBES = 3;

    /**
     * Each native transport has its own option constants. They are looked up by name because their classes may be
     * absent.
     */
    private static final List<String> NATIVE =
            List.of("io.netty.channel.uring.IoUringChannelOption#", "io.netty.channel.epoll.EpollChannelOption#");

    private KeepAlive() {}

    public static void set(Channel channel, int seconds) {
        if (seconds <= 0) {
            return;
        }
        ChannelConfig config = channel.config();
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
