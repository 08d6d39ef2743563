/** Internal: the code behind {@code LockNames}. It must not depend on the types of the API. */
@NullMarked
package io.election.api.internal.keys;

import org.jspecify.annotations.NullMarked;
