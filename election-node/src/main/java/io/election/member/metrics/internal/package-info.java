/** Meters that several modules share. They are not for applications, and may change. */
@NullMarked
package io.election.member.metrics.internal;

import org.jspecify.annotations.NullMarked;
