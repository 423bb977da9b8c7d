package dev.vedette.controller.simulation;

import dev.vedette.controller.Log;
import dev.vedette.controller.LogContract;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

class SimulatedLogTest extends LogContract {
    private final World world = new World(1);
    private final List<Machine> machines = Stream.generate(
                    () -> new Machine(world, process -> process.log.open(() -> {})))
            .limit(4)
            .toList();

    @Override
    protected void start(int member) {
        machines.get(member).start();
    }

    @Override
    protected void stop(int member) {
        machines.get(member).stop();
    }

    @Override
    protected void isolate(int member) {
        machines.get(member).unreachable.addAll(machines);
    }

    @Override
    protected <T> T call(int member, Function<Log, Future<T>> action) {
        Future<T> result = action.apply(machines.get(member).process.log);
        await("the call succeeds", result::succeeded);
        return result.result();
    }

    @Override
    protected void await(String expectation, BooleanSupplier condition) {
        world.require(expectation, condition);
    }
}
