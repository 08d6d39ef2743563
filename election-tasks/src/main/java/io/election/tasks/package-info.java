/**
 * Runs an application's leader tasks and listeners, waits for leadership, and drains work before a
 * hand-over. Members and clients share these classes, which are no public API.
 */
@NullMarked
package io.election.tasks;

import org.jspecify.annotations.NullMarked;
