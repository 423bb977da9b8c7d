package dev.vedette.timeseries.command;

import dev.vedette.store.extension.ModuleCall;

/** The entry point of all TS commands. It turns a refusal into the reply. */
public final class Handlers {

    private Handlers() {}

    public static void run(ModuleCall call) {
        try {
            switch (call.commandName()) {
                case "ts.add" -> SampleHandlers.add(call);
                case "ts.madd" -> SampleHandlers.addMany(call);
                case "ts.incrby" -> SampleHandlers.increment(call, 1);
                case "ts.decrby" -> SampleHandlers.increment(call, -1);
                case "ts.del" -> SampleHandlers.delete(call);
                case "ts.create" -> DefinitionHandlers.create(call);
                case "ts.alter" -> DefinitionHandlers.alter(call);
                case "ts.createrule" -> DefinitionHandlers.createRule(call);
                case "ts.deleterule" -> DefinitionHandlers.deleteRule(call);
                case "ts.get" -> ReadHandlers.get(call);
                case "ts.info" -> ReadHandlers.info(call);
                case "ts.range" -> ReadHandlers.range(call, false);
                case "ts.revrange" -> ReadHandlers.range(call, true);
                case "_ts.shard" -> LabelQueryHandlers.serveShard(call);
                default -> LabelQueryHandlers.query(call);
            }
        } catch (Refusal refusal) {
            call.fail(refusal.reply());
        }
    }
}
