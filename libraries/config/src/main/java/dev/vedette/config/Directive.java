package dev.vedette.config;

import dev.vedette.config.ParsedValue.Refused;
import dev.vedette.config.PlainSyntax.Notation;
import dev.vedette.config.PlainSyntax.Numeric;
import dev.vedette.syntax.Words;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of one configuration directive. Parsing of files and command lines, CONFIG GET, CONFIG SET and CONFIG
 * REWRITE all derive from it.
 */
public final class Directive {

    /** Flags that modify how a directive is handled. */
    public enum Trait {
        /** CONFIG SET rejects the directive. */
        IMMUTABLE,
        /** CONFIG SET rejects the directive unless {@code enable-protected-configs} allows it. */
        PROTECTED,
        /** The value is redacted in the slow log and in MONITOR. */
        SENSITIVE,
        /** CONFIG GET returns the directive only for its exact name, not for a pattern. */
        HIDDEN,
        /** The directive takes any number of arguments. */
        MULTI_ARG,
        /** CONFIG SET rejects the directive while the dataset is loading. */
        DENY_LOADING,
        /**
         * Setting the current value again still notifies listeners, because the file that it names may have changed.
         */
        VOLATILE,
        /**
         * The directive is accepted, validated and rewritten, but has no effect ({@code
         * docs/reference/configuration.md}).
         */
        NO_EFFECT
    }

    private final String name;
    private final @Nullable String alias;
    private final @Nullable String laterName;
    private final Syntax syntax;
    private final Object defaultValue;
    private final Set<Trait> traits;

    private Directive(
            String name,
            @Nullable String alias,
            @Nullable String laterName,
            Syntax syntax,
            Object defaultValue,
            Set<Trait> traits) {
        this.name = name;
        this.alias = alias;
        this.laterName = laterName;
        this.syntax = syntax;
        this.defaultValue = defaultValue;
        this.traits = traits;
    }

    static Directive yesNo(String name, boolean defaultValue, Trait... traits) {
        return special(name, new PlainSyntax.YesNo(), defaultValue, traits);
    }

    static Directive text(String name, String defaultValue, Trait... traits) {
        return special(name, new PlainSyntax.Text(false, Directive::anything), defaultValue, traits);
    }

    static Directive checkedText(
            String name, String defaultValue, Function<String, @Nullable String> check, Trait... traits) {
        return special(name, new PlainSyntax.Text(false, check), defaultValue, traits);
    }

    /** Declares a text directive for which the empty string means unset. */
    static Directive optionalText(String name, Trait... traits) {
        return special(name, new PlainSyntax.Text(true, Directive::anything), "", traits);
    }

    static Directive choice(String name, String defaultValue, List<String> choices, Trait... traits) {
        return special(name, new PlainSyntax.Choice(choices, Map.of()), defaultValue, traits);
    }

    static Directive integer(String name, long defaultValue, long min, long max, Trait... traits) {
        return special(name, new Numeric(Notation.DECIMAL, false, min, max, null), defaultValue, traits);
    }

    /**
     * Declares an integer whose bounds are compared unsigned, as in Redis, so a negative number exceeds the maximum.
     */
    static Directive unsigned(String name, long defaultValue, long min, long max, Trait... traits) {
        return special(name, new Numeric(Notation.DECIMAL, true, min, max, null), defaultValue, traits);
    }

    /** Declares a size in bytes, with an optional unit. */
    static Directive memory(String name, long defaultBytes, boolean unsigned, long min, long max, Trait... traits) {
        return special(name, new Numeric(Notation.MEMORY, unsigned, min, max, null), defaultBytes, traits);
    }

    static Directive special(String name, Syntax syntax, Object defaultValue, Trait... traits) {
        EnumSet<Trait> set = EnumSet.noneOf(Trait.class);
        Collections.addAll(set, traits);
        return new Directive(name, null, null, syntax, defaultValue, set);
    }

    private static @Nullable String anything(String text) {
        return null;
    }

    /** Returns a copy of this directive that also accepts an older name. */
    Directive alias(String olderName) {
        return new Directive(name, olderName, laterName, syntax, defaultValue, traits);
    }

    /** Returns a copy of this directive that also accepts the name used by a later Redis or Valkey. */
    Directive renamed(String newName) {
        return new Directive(name, alias, newName, syntax, defaultValue, traits);
    }

    /** Returns the primary name, in lower case. */
    public String name() {
        return name;
    }

    /** Returns the older, equivalent name, or null. */
    public @Nullable String alias() {
        return alias;
    }

    /**
     * Returns the name used by later versions, or null. It is accepted everywhere. CONFIG GET patterns match it unless the directive is immutable.
     */
    public @Nullable String laterName() {
        return laterName;
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns the default value in CONFIG GET format. */
    public String defaultText() {
        return syntax.show(defaultValue);
    }

    public Object defaultValue() {
        return defaultValue;
    }

    /**
     * Parses the arguments of a line in a configuration file.
     *
     * @param current the current value, for directives that change only part of it
     */
    public ParsedValue readLine(List<String> arguments, Object current) {
        return is(Trait.MULTI_ARG) || arguments.size() == 1
                ? syntax.read(arguments, current)
                : new Refused("wrong number of arguments");
    }

    /** Splits a single argument of a multi-argument directive, so that the command line can use --save "60 1". */
    public List<String> split(List<String> arguments) {
        if (!is(Trait.MULTI_ARG)
                || arguments.size() != 1
                || arguments.getFirst().isEmpty()) {
            return arguments;
        }
        return Objects.requireNonNullElse(Words.split(arguments.getFirst()), List.of());
    }

    public Syntax syntax() {
        return syntax;
    }

    @Override
    public String toString() {
        return name;
    }
}
