/** Reads and controls an application through any of its replicas. */
@NullMarked
package io.election.cli.application;

import org.jspecify.annotations.NullMarked;
