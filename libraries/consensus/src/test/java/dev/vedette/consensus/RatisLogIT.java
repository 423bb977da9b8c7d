package dev.vedette.consensus;

import dev.vedette.controller.Log;
import dev.vedette.controller.LogContract;
import dev.vedette.testkit.Eventually;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;

class RatisLogIT extends LogContract {
    @AutoClose
    private final TestGroup group;

    RatisLogIT(@TempDir Path home) {
        group = new TestGroup(home);
    }

    @Override
    protected void start(int member) {
        group.start("m" + member);
    }

    @Override
    protected void stop(int member) {
        group.stop("m" + member);
    }

    @Override
    protected void isolate(int member) {
        group.isolate("m" + member);
    }

    @Override
    protected <T> T call(int member, Function<Log, Future<T>> action) {
        return group.call("m" + member, action::apply);
    }

    @Override
    protected void await(String expectation, BooleanSupplier condition) {
        Eventually.equal(expectation, true, condition::getAsBoolean);
    }
}
