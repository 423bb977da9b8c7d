/** Access control lists, shared by the store and the sentinel. */
@NullMarked
package dev.vedette.acl;

import org.jspecify.annotations.NullMarked;
