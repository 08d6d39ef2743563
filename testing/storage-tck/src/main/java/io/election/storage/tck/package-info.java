/**
 * {@link io.election.storage.tck.ElectionStoreContract}, the test that every store passes, and what
 * it needs.
 */
@NullMarked
package io.election.storage.tck;

import org.jspecify.annotations.NullMarked;
