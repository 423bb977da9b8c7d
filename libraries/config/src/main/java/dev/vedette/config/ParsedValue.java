package dev.vedette.config;

/** The result of parsing a directive's arguments: a value or an error. */
public sealed interface ParsedValue {

    /** A valid, immutable value of the type that the directive's {@link Syntax} defines. */
    record Accepted(Object value) implements ParsedValue {}

    /** Invalid arguments, with Redis's error text. */
    record Refused(String reason) implements ParsedValue {}
}
