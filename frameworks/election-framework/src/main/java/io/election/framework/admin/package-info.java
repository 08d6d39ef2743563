/** Carries out an operator's requests, for every framework. */
@NullMarked
package io.election.framework.admin;

import org.jspecify.annotations.NullMarked;
