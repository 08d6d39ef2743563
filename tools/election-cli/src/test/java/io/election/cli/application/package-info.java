/** Tests of the commands for applications. */
@NullMarked
package io.election.cli.application;

import org.jspecify.annotations.NullMarked;
