/** Shows and controls the jobs and elections of an application. */
@NullMarked
package io.election.api.admin;

import org.jspecify.annotations.NullMarked;
