/** Finds Spring's transactions and their caches, for locks and fences. */
@NullMarked
package io.election.spring.internal.transactions;

import org.jspecify.annotations.NullMarked;
