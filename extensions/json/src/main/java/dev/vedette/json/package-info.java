/**
 * JSON documents: the value, paths, the JSON.* commands and the RDB form. ADR 20 explains the representation and why
 * the path engine is not a library.
 *
 * <ul>
 *   <li>Input: {@code TextParser} and {@code CborParser} produce canonical text through {@code CanonicalWriter}.
 *       {@code CanonicalCheck} recognizes input that is canonical already. {@code PieceParser} cuts long text into pieces.
 *   <li>Storage: an immutable tree of {@code Node}s. {@code Containers} has the operations on it, and
 *       a {@code Draft} allocates and frees its chunks.
 *   <li>Paths: {@code PathParser} parses them, {@code Query} selects the matches, and {@code Edit} rewrites them.
 *   <li>Commands: {@code JsonCommands} declares them. Handlers run in a {@code JsonCall}, within a {@code Budget}.
 * </ul>
 *
 * <p>Thread: commands run on the event loop. Any thread may parse a value or read a pinned document.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.json;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
