package io.election.cdi;

/** Marks the classes that the extension adds to the container itself. */
interface AddedType {}
