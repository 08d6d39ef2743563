/** What the contracts share. It may change in any release. */
@NullMarked
package io.election.storage.tck.internal;

import org.jspecify.annotations.NullMarked;
