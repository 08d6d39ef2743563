/**
 * The JSON, sockets and TLS with which a client reaches nodes. It is not for applications. Code
 * that throws {@code NodeException} or reads the secrets of {@code NodeAccess} is in their package.
 */
@NullMarked
package io.election.client.internal.http;

import org.jspecify.annotations.NullMarked;
