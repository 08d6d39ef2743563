/** Lets the fakes of an application's test decide about its locks. It is not for applications. */
@NullMarked
package io.election.framework.internal.fakes;

import org.jspecify.annotations.NullMarked;
