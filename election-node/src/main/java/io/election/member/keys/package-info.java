/**
 * Reads and checks the keys {@code election.*} from any {@link KeySource}. Only that and {@link
 * StartRefusedException} are stable. {@code Settings} stays too, because released signatures return
 * it; the other public classes may change in any release.
 */
@NullMarked
package io.election.member.keys;

import org.jspecify.annotations.NullMarked;
