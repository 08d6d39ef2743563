/** Code that the framework layers share. It is no API, and may change in any version. */
@NullMarked
package io.election.framework.internal;

import org.jspecify.annotations.NullMarked;
