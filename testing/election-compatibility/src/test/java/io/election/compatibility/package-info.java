/** Code that was compiled against a release works with this version. */
@NullMarked
package io.election.compatibility;

import org.jspecify.annotations.NullMarked;
