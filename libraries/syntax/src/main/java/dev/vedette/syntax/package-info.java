/**
 * Shared parsers for the text that operators and clients write: configuration files, command lines, inline commands,
 * glob patterns and ACL rules.
 *
 * <pre>
 *   file bytes --ConfigLines--&gt; lines --Words--&gt; arguments --AclRule--&gt; an ACL rule
 *                                 ^                  |-----BytePath---&gt; a file path
 *                                 |---- Quoting -----|-----Glob-------&gt; a pattern match
 * </pre>
 *
 * <p>The parsers never decode bytes, so passwords, paths and names are preserved regardless of file encoding and
 * process locale. Strings in this package, and the arguments that it returns, store one byte per char ({@link
 * dev.vedette.syntax.ByteText}).
 *
 * <p>Thread-safe. Only methods that take or return a {@link java.nio.file.Path} access the file system.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.syntax;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
