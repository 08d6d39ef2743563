/** Code that this module shares with the extension. It is no API, and may change in any version. */
@NullMarked
package io.election.quarkus.internal;

import org.jspecify.annotations.NullMarked;
