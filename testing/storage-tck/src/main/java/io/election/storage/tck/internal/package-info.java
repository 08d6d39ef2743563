/** The contracts share these classes. They may change in any release. */
@NullMarked
package io.election.storage.tck.internal;

import org.jspecify.annotations.NullMarked;
