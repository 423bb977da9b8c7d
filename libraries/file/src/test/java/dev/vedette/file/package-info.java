/** Tests of files that must survive a crash at any byte. */
@NullMarked
package dev.vedette.file;

import org.jspecify.annotations.NullMarked;
