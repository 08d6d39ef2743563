/** Code that several modules share. It is not for applications, and may change in any version. */
@NullMarked
package io.election.framework.calls.internal;

import org.jspecify.annotations.NullMarked;
