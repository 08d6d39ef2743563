package io.election.api.transport;

import io.election.api.Member;
import java.time.Duration;
import java.util.List;

/**
 * What a leader leaves to others for the case that its process dies (rule H5). Its death ends its
 * lease, and who learns the number of the token may stand for election at once.
 *
 * @param token proves that the leader is dead, as long as nobody tells its number before
 * @param heirs who may stand, the best one first; at least one
 * @param promise how long the followers are bound after the death at most; later it is of no use
 */
public record Bequest(TransferToken token, List<Member> heirs, Duration promise) {

  /**
   * @throws IllegalArgumentException if there is no heir
   */
  public Bequest {
    heirs = List.copyOf(heirs);
    if (heirs.isEmpty()) {
      throw new IllegalArgumentException("there must be a successor");
    }
  }
}
