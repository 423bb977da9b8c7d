/** Dictionaries for auto-completion. Input: FT.SUG* commands and dumps. Output: ranked texts. Thread: the event loop. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.suggest;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
