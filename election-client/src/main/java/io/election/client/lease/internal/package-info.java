/** Rules that the engines share. This package is not part of the API. */
@NullMarked
package io.election.client.lease.internal;

import org.jspecify.annotations.NullMarked;
