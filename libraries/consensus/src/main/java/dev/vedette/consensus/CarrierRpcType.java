package dev.vedette.consensus;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;

/** Registers {@link CarrierRpc} as a Ratis transport. Public only because Ratis instantiates it by name. */
public final class CarrierRpcType implements RpcType {

    private static final String TRANSPORT = "vedette.transport";

    /** Called by Ratis. */
    public CarrierRpcType() {}

    static Parameters parameters(CarrierRpc transport) {
        Parameters parameters = new Parameters();
        parameters.put(TRANSPORT, transport, CarrierRpc.class);
        return parameters;
    }

    @Override
    public String name() {
        return CarrierRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return parameters.getNonNull(TRANSPORT, CarrierRpc.class);
    }
}
