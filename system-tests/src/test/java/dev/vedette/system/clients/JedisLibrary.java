package dev.vedette.system.clients;

import dev.vedette.testkit.Deployment;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.SslVerifyMode;
import redis.clients.jedis.exceptions.JedisException;

/** Jedis: the legacy pool with RESP2, and the current client with RESP3. The application must resubscribe. */
abstract class JedisLibrary implements Library {

    private static final long RENEWAL_NANOS = 100_000_000;

    final JedisClientConfig config;
    final Set<HostAndPort> sentinels;
    private volatile boolean closed;

    private JedisLibrary(Sentinels through, RedisProtocol protocol) {
        DefaultJedisClientConfig.Builder options =
                DefaultJedisClientConfig.builder().protocol(protocol).timeoutMillis(PATIENCE_MILLIS);
        if (through.certificates() != null) {
            options.sslOptions(
                    SslOptions.builder().sslVerifyMode(SslVerifyMode.INSECURE).build());
        }
        config = options.build();
        sentinels = through.ports().stream()
                .map(port -> new HostAndPort("127.0.0.1", port))
                .collect(Collectors.toSet());
    }

    static Library resp2(Sentinels through) {
        return new Pooled(through);
    }

    static Library resp3(Sentinels through) {
        return new Unified(through);
    }

    /** Subscribes at the current master, and blocks until the subscription ends. */
    abstract void subscribe(JedisPubSub listener, String channel);

    @Override
    public void listen(String channel, Consumer<String> messages) {
        keepListening(() -> subscribe(to(messages), channel), channel);
    }

    @Override
    public void listenAtSentinel(String channel, Consumer<String> messages) {
        keepListening(
                () -> {
                    try (Jedis sentinel = sentinel()) {
                        sentinel.subscribe(to(messages), channel);
                    }
                },
                channel);
    }

    private Jedis sentinel() {
        return new Jedis(sentinels.iterator().next(), config);
    }

    private static JedisPubSub to(Consumer<String> messages) {
        return new JedisPubSub() {
            @Override
            public void onMessage(String channel, String message) {
                messages.accept(message);
            }
        };
    }

    private void keepListening(Runnable subscription, String name) {
        Thread thread = new Thread(
                () -> {
                    while (!closed) {
                        try {
                            subscription.run();
                        } catch (JedisException ended) {
                            LockSupport.parkNanos(RENEWAL_NANOS);
                        }
                    }
                },
                "jedis listens to " + name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public String masterFieldAtSentinel(String field) {
        try (Jedis sentinel = sentinel()) {
            Map<String, String> master = sentinel.sentinelMaster(Deployment.MASTER);
            return String.valueOf(master.get(field));
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    /** Deprecated in Jedis 8, but most applications use it. */
    @SuppressWarnings("deprecation")
    private static final class Pooled extends JedisLibrary {

        private final JedisSentinelPool pool;

        Pooled(Sentinels through) {
            super(through, RedisProtocol.RESP2);
            pool = new JedisSentinelPool(Deployment.MASTER, sentinels, config, config);
        }

        @Override
        public void write(String key, long number) {
            try (Jedis jedis = pool.getResource()) {
                jedis.sadd(key, Long.toString(number));
            }
        }

        @Override
        void subscribe(JedisPubSub listener, String channel) {
            try (Jedis jedis = pool.getResource()) {
                jedis.subscribe(listener, channel);
            }
        }

        @Override
        public void close() {
            super.close();
            pool.close();
        }
    }

    private static final class Unified extends JedisLibrary {

        private final RedisSentinelClient client;

        Unified(Sentinels through) {
            super(through, RedisProtocol.RESP3);
            client = RedisSentinelClient.builder()
                    .masterName(Deployment.MASTER)
                    .sentinels(sentinels)
                    .clientConfig(config)
                    .sentinelClientConfig(config)
                    .build();
        }

        @Override
        public void write(String key, long number) {
            client.sadd(key, Long.toString(number));
        }

        @Override
        void subscribe(JedisPubSub listener, String channel) {
            client.subscribe(listener, channel);
        }

        @Override
        public void close() {
            super.close();
            client.close();
        }
    }
}
