/** What the extension does while an application is built. */
@NullMarked
package io.election.quarkus.deployment;

import org.jspecify.annotations.NullMarked;
