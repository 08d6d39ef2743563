/** Runs leader tasks and listeners, and drains work before a hand-over. It knows no lock. */
@NullMarked
package io.election.tasks.internal.work;

import org.jspecify.annotations.NullMarked;
