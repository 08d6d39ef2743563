/**
 * Brings the beans {@code Election}, {@code Elections} and {@code ElectionMonitor} and
 * {@code @LeaderOnly} to Spring Boot 3.2 and later. Applications need no class of this package.
 */
@NullMarked
package io.election.spring;

import org.jspecify.annotations.NullMarked;
