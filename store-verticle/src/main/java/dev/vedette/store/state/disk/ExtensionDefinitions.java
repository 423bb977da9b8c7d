package dev.vedette.store.state.disk;

import java.util.List;

/**
 * The commands that recreate the extensions' state outside of keys, such as search indexes. Snapshots save them, and loads
 * replace them. Thread: the store's event loop.
 */
public final class ExtensionDefinitions {

    /** The holder of the state. */
    public interface Owner {
        List<byte[][]> definitions();

        /** See {@link ExtensionDefinitions#loaded}. */
        void loaded(List<byte[][]> definitions);
    }

    private static final Owner NONE = new Owner() {
        @Override
        public List<byte[][]> definitions() {
            return List.of();
        }

        @Override
        public void loaded(List<byte[][]> definitions) {}
    };

    private Owner owner = NONE;

    public void setOwner(Owner next) {
        owner = next;
    }

    /** Returns the current definitions. The list and its arrays are never modified. */
    public List<byte[][]> current() {
        return owner.definitions();
    }

    /** Replaces the definitions after the keys of a dump have been put in place, or after all keys were deleted for a load. */
    public void loaded(List<byte[][]> definitions) {
        owner.loaded(definitions);
    }
}
