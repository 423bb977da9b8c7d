package dev.vedette.health.view;

import dev.vedette.messages.Message;

/**
 * An entry in the page's event list: a sentinel event, or a change that the console detected in node reports.
 *
 * @param seq a sequence number
 * @param atMillis the event's time on the console's clock; see {@link SenderClocks}
 * @param sentMillis the time on the sender's clock; equals {@code atMillis} for the console's own events
 * @param source ID of the sentinel, or {@link #CONSOLE}
 * @param level the log level symbol: {@code # * - .}
 * @param type a sentinel event name such as {@code +sdown}, or a console event name such as {@code restarted}
 * @param text the rest of the sentinel's log line; empty for the console's own events
 * @param meaning a one-sentence explanation
 */
public record SeenEvent(
        long seq,
        long atMillis,
        long sentMillis,
        String source,
        String level,
        String type,
        String text,
        Message meaning) {

    /** The source of events that the console detected. */
    public static final String CONSOLE = "console";
}
