/** Internal: the waits behind default methods of the API. They must not depend on its types. */
@NullMarked
package io.election.api.internal.wait;

import org.jspecify.annotations.NullMarked;
