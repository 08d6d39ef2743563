/** Runs guarded calls under a leader's lease, a job's run or a lock. */
@NullMarked
package io.election.tasks.internal.calls;

import org.jspecify.annotations.NullMarked;
