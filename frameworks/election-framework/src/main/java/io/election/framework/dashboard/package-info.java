/** The files of the dashboard, which each framework serves with its own HTTP server. */
@NullMarked
package io.election.framework.dashboard;

import org.jspecify.annotations.NullMarked;
