/** Runs the engine's driver in real time, with its threads, its log and its work (rule S3). */
@NullMarked
package io.election.member.internal.loop;

import org.jspecify.annotations.NullMarked;
