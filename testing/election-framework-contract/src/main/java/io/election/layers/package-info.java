/** What every framework layer must do. Each layer's tests extend or call these classes. */
@NullMarked
package io.election.layers;

import org.jspecify.annotations.NullMarked;
