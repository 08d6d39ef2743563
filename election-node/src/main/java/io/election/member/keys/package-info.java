/**
 * Reads and checks the keys {@code election.*} from any source. {@link
 * io.election.member.keys.Settings} is the core abstraction. {@code KeyFormat}, {@code KeySpelling}
 * and {@code MemberAddresses} are public only for the framework modules of this project, and may
 * change in any release.
 */
@NullMarked
package io.election.member.keys;

import org.jspecify.annotations.NullMarked;
