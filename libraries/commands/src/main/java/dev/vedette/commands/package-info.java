/** The command framework, shared by the store and the sentinel. */
@NullMarked
package dev.vedette.commands;

import org.jspecify.annotations.NullMarked;
