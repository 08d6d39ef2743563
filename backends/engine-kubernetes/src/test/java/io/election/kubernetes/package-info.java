@NullMarked
package io.election.kubernetes;

import org.jspecify.annotations.NullMarked;
