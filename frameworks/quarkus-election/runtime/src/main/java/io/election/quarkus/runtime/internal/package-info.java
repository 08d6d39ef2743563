/** Code that the build steps of the extension call. It is not for applications, and may change. */
@NullMarked
package io.election.quarkus.runtime.internal;

import org.jspecify.annotations.NullMarked;
