/** Supports the tests of Spring Boot applications. */
@NullMarked
package io.election.spring.test;

import org.jspecify.annotations.NullMarked;
