@NullMarked
package io.election.jdbc;

import org.jspecify.annotations.NullMarked;
