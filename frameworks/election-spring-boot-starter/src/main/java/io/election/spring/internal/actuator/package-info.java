/** The health indicator, and the endpoint with its dashboard and access rules. */
@NullMarked
package io.election.spring.internal.actuator;

import org.jspecify.annotations.NullMarked;
