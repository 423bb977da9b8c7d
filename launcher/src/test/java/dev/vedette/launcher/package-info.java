/** Tests of the programs' operator interface: command lines, files, signals and exit statuses. */
@NullMarked
package dev.vedette.launcher;

import org.jspecify.annotations.NullMarked;
