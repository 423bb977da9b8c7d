package dev.vedette.store.type.list;

import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.syntax.ByteText;

/** The two ends of a list, with the operations, command names and keyspace event names for each. */
enum Side {
    /** The head. */
    LEFT("lpush", "lpop") {
        @Override
        void push(ListValue list, byte[] array, int offset, int length) {
            list.pushFirst(array, offset, length);
        }

        @Override
        void remove(ListValue list, long count) {
            list.removeFirst(count);
        }

        @Override
        ListValue.Cursor from(ListValue list) {
            return list.forward(0);
        }
    },

    /** The tail. */
    RIGHT("rpush", "rpop") {
        @Override
        void push(ListValue list, byte[] array, int offset, int length) {
            list.pushLast(array, offset, length);
        }

        @Override
        void remove(ListValue list, long count) {
            list.removeLast(count);
        }

        @Override
        ListValue.Cursor from(ListValue list) {
            return list.backward(list.size() - 1);
        }
    };

    /** Names of the keyspace events for a push and a pop. */
    final String pushEvent;

    final String popEvent;

    private static final byte[] LPOP = ByteText.bytes("LPOP");
    private static final byte[] RPOP = ByteText.bytes("RPOP");
    private static final byte[] LEFT_WORD = ByteText.bytes("left");
    private static final byte[] RIGHT_WORD = ByteText.bytes("right");

    Side(String pushEvent, String popEvent) {
        this.pushEvent = pushEvent;
        this.popEvent = popEvent;
    }

    /** Parses LEFT or RIGHT. For any other argument, replies with a syntax error and returns LEFT. */
    static Side of(Call call, int arg) {
        if (call.args().is(arg, "right")) {
            return RIGHT;
        }
        if (!call.args().is(arg, "left")) {
            call.fail(Errors.SYNTAX);
        }
        return LEFT;
    }

    Side opposite() {
        return this == LEFT ? RIGHT : LEFT;
    }

    /** Returns the command that a pop is propagated as. */
    byte[] popCommand() {
        return this == LEFT ? LPOP : RPOP;
    }

    /** Returns the side's name for a propagated LMOVE. */
    byte[] word() {
        return this == LEFT ? LEFT_WORD : RIGHT_WORD;
    }

    abstract void push(ListValue list, byte[] array, int offset, int length);

    abstract void remove(ListValue list, long count);

    /** Returns a cursor over all elements, starting at this end. */
    abstract ListValue.Cursor from(ListValue list);
}
