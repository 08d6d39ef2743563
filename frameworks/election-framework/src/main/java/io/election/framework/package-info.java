/**
 * Chooses and runs the mode of an application from its keys. It serves the framework layers and is
 * no API for applications.
 */
@NullMarked
package io.election.framework;

import org.jspecify.annotations.NullMarked;
