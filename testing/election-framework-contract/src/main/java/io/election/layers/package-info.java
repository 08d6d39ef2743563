/** The contract of every framework layer. Each layer's tests extend or call these classes. */
@NullMarked
package io.election.layers;

import org.jspecify.annotations.NullMarked;
