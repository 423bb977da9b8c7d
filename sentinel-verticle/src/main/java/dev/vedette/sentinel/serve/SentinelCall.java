package dev.vedette.sentinel.serve;

import dev.vedette.commands.Args;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import java.util.List;

/** One command received from a client. It must be replied to exactly once. */
final class SentinelCall {

    private final Client client;
    private final List<String> words;
    private boolean answered;

    private SentinelCall(Client client, List<String> words) {
        this.client = client;
        this.words = List.copyOf(words);
    }

    /** Creates a call and reserves its position in the client's reply order. */
    static SentinelCall by(Client client, List<String> words) {
        SentinelCall call = new SentinelCall(client, words);
        client.expect(call);
        return call;
    }

    Client client() {
        return client;
    }

    /** Returns the command name followed by its arguments. */
    List<String> words() {
        return words;
    }

    /** Returns the same arguments in the form that shared commands and ACL checks use. */
    Args args() {
        return Args.of(ByteText.bytes(words));
    }

    /** Returns the argument at this index; index 0 is the command name. */
    String word(int index) {
        return words.get(index);
    }

    /** Returns the number of arguments, including the command name. */
    int size() {
        return words.size();
    }

    /** Replies to the command. Replies are sent in command order, even if they complete out of order. */
    void answer(Reply answer) {
        answer(List.of(answer));
    }

    /** Replies to the command with several replies, as SUBSCRIBE does. */
    void answer(List<Reply> answers) {
        if (answered) {
            throw new IllegalStateException("replied twice: " + words.getFirst());
        }
        answered = true;
        client.answered(this, answers);
    }
}
