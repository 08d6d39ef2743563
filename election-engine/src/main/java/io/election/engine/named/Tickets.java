package io.election.engine.named;

import static io.election.api.internal.Digests.hmac;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import javax.crypto.Mac;

/**
 * By a ticket the next leader knows that a name was granted, and to whom (rule N12). It is signed
 * with what only members know: the number that their cluster drew at its birth, and their secret.
 */
final class Tickets {

  private static final int LENGTH = 16;

  private final Supplier<List<byte[]>> secrets;
  private final byte[] number;
  private List<byte[]> keyedFor = List.of();

  /** The first one signs, any of them is believed. */
  private List<Mac> macs = List.of();

  Tickets(Supplier<List<byte[]>> secrets, long birth) {
    this.secrets = secrets;
    this.number = Long.toHexString(birth).getBytes(StandardCharsets.UTF_8);
  }

  private List<Mac> macs() {
    List<byte[]> now = secrets.get();
    if (macs.isEmpty() || !Arrays.deepEquals(now.toArray(), keyedFor.toArray())) {
      keyedFor = now;
      macs =
          now.isEmpty()
              ? List.of(hmac(number))
              : now.stream().map(secret -> hmac(hmac(secret).doFinal(number))).toList();
    }
    return macs;
  }

  String write(Session holder, String name, long token) {
    String ticket = sign(macs().get(0), holder, name, token);
    note(holder, 0, holder.leads.size() <= 1);
    return ticket;
  }

  boolean isGood(String ticket, Session asker, String name, long token) {
    List<Mac> all = macs();
    for (int index = 0; index < all.size(); index++) {
      if (sign(all.get(index), asker, name, token).equals(ticket)) {
        note(asker, index, asker.leads.isEmpty());
        return true;
      }
    }
    return false;
  }

  /** A further ticket of the present secret does not replace the note of an earlier one. */
  private void note(Session holder, int index, boolean isItsOnlyTicket) {
    if (!keyedFor.isEmpty() && (isItsOnlyTicket || index > 0 || holder.ticketSecret == null)) {
      holder.ticketSecret = keyedFor.get(index);
    }
  }

  /** E4: counts the holders whose tickets a leader with only the present secret would refuse. */
  int countOfEarlierSecrets(Collection<Session> sessions) {
    List<byte[]> now = secrets.get();
    return now.size() < 2
        ? 0
        : (int)
            sessions.stream()
                .filter(session -> session.ticketSecret != null && !session.leads.isEmpty())
                .filter(session -> !Arrays.equals(session.ticketSecret, now.get(0)))
                .count();
  }

  private static String sign(Mac mac, Session session, String name, long token) {
    for (String part :
        List.of(session.principal, session.key.text(), name, String.valueOf(token))) {
      mac.update(part.getBytes(StandardCharsets.UTF_8));
      // No text has such a byte: nothing of one part can pass for the next one's.
      mac.update((byte) 0xFF);
    }
    byte[] code = Arrays.copyOf(mac.doFinal(), LENGTH);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(code);
  }
}
