/** Fences the transactions of guarded calls, in every framework. Applications do not use it. */
@NullMarked
package io.election.framework.fence;

import org.jspecify.annotations.NullMarked;
