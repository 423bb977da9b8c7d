package dev.vedette.controller.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.controller.FileSaver;
import dev.vedette.topology.FeatureLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A clean shutdown while a slow disk is still writing the state file. */
class ShutdownTest {

    private final World world = new World(1);

    @Test
    void theSavedDataKeepsItsLineage() {
        GroupDeployment group = new GroupDeployment(world, new Setup(false, 3, false, false, FeatureLevel.LATEST));
        group.createUnderLoad();
        world.run(2000);
        Machine master = group.master(0);
        String written = master.store().replid();
        world.machines.forEach(Machine::crash);
        master.fsyncMs = 5000;

        master.start();
        world.run(1000);
        master.stop();
        master.start();
        world.run(1000);

        assertEquals(
                written,
                Objects.requireNonNull(master.agent().report().lineage()).replid());
    }

    @Test
    void theDelayedWriteDoesNotReplaceTheFinalOne() {
        Machine machine = new Machine(world, _ -> {});
        machine.start();
        Path file = Path.of("file");
        var contents = List.of("old", "new").iterator();
        FileSaver saver = new FileSaver(machine.process.platform, file::toString, () -> {
            String text = contents.next();
            return () -> machine.process.disk.replace(file, text);
        });

        saver.save();
        saver.flush();
        world.run(1000);

        assertEquals("new", machine.volume.files.get(file));
    }

    @Test
    void aClaimThatCannotBeReplacedStays() {
        GroupDeployment group = new GroupDeployment(world, new Setup(false, 3, true, false, FeatureLevel.LATEST));
        group.createUnderLoad();
        world.run(2000);
        Machine master = group.master(0);
        Path claim = Path.of(master.store().stateFile() + ".copy");
        String forTheAof = Objects.requireNonNull(master.volume.files.get(claim));

        master.disk = Machine.DiskState.FULL;
        master.agent().stop(master.store().replid());

        assertEquals(forTheAof, master.volume.files.get(claim));
    }
}
