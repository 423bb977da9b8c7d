package dev.vedette.system.seed;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The values of a transcript's placeholders in this run. */
final class Names {

    private final Map<String, String> values;
    private final Set<String> unique;

    Names() {
        this(new HashMap<>(), new HashSet<>());
    }

    private Names(Map<String, String> values, Set<String> unique) {
        this.values = values;
        this.unique = unique;
    }

    /** Returns a copy for a tentative match. */
    Names copy() {
        return new Names(new HashMap<>(values), new HashSet<>(unique));
    }

    /** Binds a name to a number, replacing its earlier value. */
    void number(String name, String value) {
        values.put(name, value);
    }

    /**
     * Binds a name to a value that must be unique.
     *
     * @return false if another name has the value, or this name has another value
     */
    boolean only(String name, String value) {
        boolean isNew = !values.containsKey(name);
        return is(name, value) && (!isNew || unique.add(value));
    }

    /**
     * Binds a name to a value.
     *
     * @return false if the name already has another value
     */
    boolean is(String name, String value) {
        String before = values.putIfAbsent(name, value);
        return before == null || before.equals(value);
    }

    /** Returns the name's value. */
    String value(String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("nothing is called " + name);
        }
        return value;
    }

    /** Evaluates a sum of signed numbers and names. */
    long sum(String expression) {
        long sum = 0;
        long sign = 1;
        for (String word : expression.strip().split("\\s+")) {
            switch (word) {
                case "+" -> sign = 1;
                case "-" -> sign = -1;
                default -> sum += sign * Long.parseLong(Character.isDigit(word.charAt(0)) ? word : value(word));
            }
        }
        return sum;
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
