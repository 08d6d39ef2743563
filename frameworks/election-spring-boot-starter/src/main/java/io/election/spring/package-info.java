/**
 * Brings the beans {@code Election}, {@code Elections} and {@code ElectionMonitor} and
 * {@code @LeaderOnly} to Spring Boot 4. Only the name {@code ElectionAutoConfiguration} is stable.
 */
@NullMarked
package io.election.spring;

import org.jspecify.annotations.NullMarked;
