/** Makes threads for the modules of this project. Applications do not need it. */
@NullMarked
package io.election.api.thread;

import org.jspecify.annotations.NullMarked;
