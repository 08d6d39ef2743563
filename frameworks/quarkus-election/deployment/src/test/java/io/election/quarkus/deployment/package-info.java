/** Ordinary applications with the extension in them. */
package io.election.quarkus.deployment;
