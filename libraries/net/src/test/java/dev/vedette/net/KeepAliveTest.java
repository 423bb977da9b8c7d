package dev.vedette.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

class KeepAliveTest {

    @Test
    void theFirstQuestionComesAfterAllOfTheTimeAndTheOthersSooner() {
        NioSocketChannel channel = new NioSocketChannel();
        try {
            KeepAlive.set(channel, 60);
            assertEquals(60, channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)));
            assertEquals(20, channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL)));
            assertEquals(3, channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT)));
        } finally {
            channel.unsafe().closeForcibly();
        }
    }
}
