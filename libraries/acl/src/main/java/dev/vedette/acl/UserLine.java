package dev.vedette.acl;

import java.util.List;

/**
 * One {@code user} directive.
 *
 * @param words the user name, then the rules
 * @param included whether the line comes from an included file
 */
public record UserLine(List<String> words, boolean included) {

    String name() {
        return words.getFirst();
    }

    List<String> rules() {
        return words.subList(1, words.size());
    }
}
