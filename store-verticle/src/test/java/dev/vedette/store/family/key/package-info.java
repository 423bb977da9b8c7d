/** Tests of the commands that concern keys whatever they hold. */
@NullMarked
package dev.vedette.store.family.key;

import org.jspecify.annotations.NullMarked;
