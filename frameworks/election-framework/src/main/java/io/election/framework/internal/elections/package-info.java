/** The elections that beans hold across the starts of a runtime, and their health. */
@NullMarked
package io.election.framework.internal.elections;

import org.jspecify.annotations.NullMarked;
