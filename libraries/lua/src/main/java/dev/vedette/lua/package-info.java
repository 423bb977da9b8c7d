/**
 * Embeds the Lua 5.1 C library through the JDK's foreign function API. This package knows nothing about Redis. ADR 0015
 * explains the choice of runtime and how its known defects are closed.
 *
 * <p>Input: source code and values. Output: values, or an error with its location. A state and all its Lua threads are used by
 * one Java thread at a time, normally the store's event loop.
 *
 * <p>Lua raises errors with {@code longjmp}, which must never cross a Java frame. Two rules ensure that:
 *
 * <ul>
 *   <li>Java calls the C API only in ways that cannot raise an error: raw access without metamethods, after checking for stack
 *       space, and with an allocator that has no limit. If {@code malloc} itself fails, the process exits, as Redis does.
 *   <li>A Java function raises an error by returning the error value and installing {@code lua_error} as the thread's return
 *       hook. The hook stays installed, so the error must end the thread. There must therefore be no {@code lua_pcall} between
 *       a script and the {@code lua_resume} that runs it; the sandbox's {@code pcall} uses a coroutine instead.
 * </ul>
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.lua;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
