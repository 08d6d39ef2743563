/**
 * The log of all modules, which never makes its caller wait (rule S3). Applications do not need
 * this package.
 */
@NullMarked
package io.election.api.log;

import org.jspecify.annotations.NullMarked;
