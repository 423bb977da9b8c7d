/**
 * The environment of scripts: read-only globals, bounded standard functions, cjson, cmsgpack, struct and bit.
 *
 * <p>Input: source code, keys and arguments. Output: a Lua value or an error text. One thread at a time uses a sandbox.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.lua.sandbox;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
