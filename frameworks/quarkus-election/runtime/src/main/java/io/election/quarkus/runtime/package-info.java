/** What the extension adds to an application while it runs; the node itself is in the library. */
@NullMarked
package io.election.quarkus.runtime;

import org.jspecify.annotations.NullMarked;
