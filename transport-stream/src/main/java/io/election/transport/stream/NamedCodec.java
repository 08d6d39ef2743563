package io.election.transport.stream;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.Numbered;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;

/** Encodes the requests and responses of named elections, by the rules of {@link PeerCodec}. */
final class NamedCodec {

  // Kinds of request.
  private static final int ATTACH = 1;
  private static final int KEEP_ALIVE = 2;
  private static final int DETACH = 3;
  private static final int CANDIDACY = 4;
  private static final int RESIGNATION = 5;
  private static final int SHOW = 6;
  private static final int BROWSE = 7;
  private static final int REVOKE = 8;

  // Kinds of response.
  private static final int ATTACHED = 1;
  private static final int KEPT_ALIVE = 2;
  private static final int CANDIDATURE = 3;
  private static final int ENDED = 4;
  private static final int ELECTION = 5;
  private static final int ELECTIONS = 6;
  private static final int REFUSED = 7;

  // Kinds of operation.
  private static final int WANT = 1;
  private static final int WITHDRAW = 2;
  private static final int REASSERT = 3;
  private static final int RELEASE = 4;

  // Kinds of event.
  private static final int GRANTED = 1;
  private static final int KEPT = 2;
  private static final int LOST = 3;

  /** A century, as in the HTTP API. The engine counts nanoseconds, which must not overflow. */
  private static final long LONGEST_MILLIS = Duration.ofDays(36_500).toMillis();

  private NamedCodec() {}

  static void writeRequest(FieldWriter out, NamedRequest request) {
    switch (request) {
      case NamedRequest.KeepAlive keepAlive ->
          writeSession(out.int8(KEEP_ALIVE), keepAlive.session())
              .int64(keepAlive.incarnation())
              .int64(keepAlive.firstOperation())
              .list(keepAlive.operations(), NamedCodec::writeOperation)
              .int64(keepAlive.acknowledged())
              .int64(keepAlive.waitMillis());
      case NamedRequest.Attach attach ->
          writeSession(out.int8(ATTACH), attach.session())
              .int64(attach.number())
              .int64(attach.ttlMillis())
              .group(attach.client(), NamedCodec::writeClient)
              .int64(attach.term())
              .list(attach.claims(), NamedCodec::writeOperation)
              .int32(attach.pendingNames());
      case NamedRequest.Detach detach ->
          writeSession(out.int8(DETACH), detach.session()).int64(detach.incarnation());
      case NamedRequest.Candidacy candidacy ->
          out.int8(CANDIDACY)
              .text(candidacy.name())
              .text(candidacy.id())
              .text(candidacy.instance())
              .int64(candidacy.number())
              .int64(candidacy.ttlMillis())
              .text(candidacy.address())
              .optional(
                  candidacy.held(),
                  (group, held) ->
                      group.int64(held.term()).int64(held.token()).text(held.ticket()));
      case NamedRequest.Resignation resignation ->
          out.int8(RESIGNATION)
              .text(resignation.name())
              .text(resignation.id())
              .text(resignation.instance())
              .int64(resignation.number());
      case NamedRequest.Show(String name) -> out.int8(SHOW).text(name);
      case NamedRequest.Browse browse ->
          out.int8(BROWSE).text(browse.prefix()).text(browse.after()).int32(browse.limit());
      case NamedRequest.Revoke(String name, long token) -> out.int8(REVOKE).text(name).int64(token);
    }
  }

  static NamedRequest readRequest(FieldReader in) {
    int kind = in.int8();
    return switch (kind) {
      case KEEP_ALIVE ->
          new NamedRequest.KeepAlive(
              readSession(in),
              in.int64(),
              in.int64(),
              in.list(NamedCodec::readOperation),
              in.int64(),
              readMillis(in, "waitMillis"));
      case ATTACH ->
          new NamedRequest.Attach(
              readSession(in),
              in.int64(),
              readMillis(in, "ttlMillis"),
              in.group(NamedCodec::readClient),
              in.int64(),
              in.list(NamedCodec::readOperation),
              in.int32());
      case DETACH -> new NamedRequest.Detach(readSession(in), in.int64());
      case CANDIDACY -> readCandidacy(in);
      case RESIGNATION -> new NamedRequest.Resignation(in.text(), in.text(), in.text(), in.int64());
      case SHOW -> new NamedRequest.Show(in.text());
      case BROWSE -> new NamedRequest.Browse(in.text(), in.text(), in.int32());
      case REVOKE ->
          new NamedRequest.Revoke(in.text(), in.remainingBytes() > 0 ? in.int64() : Numbered.NONE);
      default -> throw new IllegalArgumentException("unknown kind of request " + kind);
    };
  }

  /** The record does not check these bounds, and the engine stops at a value beyond them. */
  private static NamedRequest readCandidacy(FieldReader in) {
    NamedRequest.Candidacy candidacy =
        new NamedRequest.Candidacy(
            in.text(),
            in.text(),
            in.text(),
            in.int64(),
            readMillis(in, "ttlMillis"),
            in.text(),
            in.optional(
                group -> new NamedRequest.Held(group.int64(), group.int64(), group.text())));
    if (Stream.of(candidacy.id(), candidacy.instance(), candidacy.address())
        .anyMatch(text -> text.length() > Client.LONGEST)) {
      throw new IllegalArgumentException(
          "id, instance and address must have at most " + Client.LONGEST + " characters");
    }
    NamedRequest.Held held = candidacy.held();
    if (held != null && held.token() < 1) {
      throw new IllegalArgumentException("a token must be at least 1: " + held.token());
    }
    return candidacy;
  }

  private static long readMillis(FieldReader in, String name) {
    long millis = in.int64();
    if (millis < 0 || millis > LONGEST_MILLIS) {
      throw new IllegalArgumentException(name + " must be 0 to " + LONGEST_MILLIS + ": " + millis);
    }
    return millis;
  }

  static void writeResponse(FieldWriter out, NamedResponse response) {
    switch (response) {
      case NamedResponse.KeptAlive keptAlive -> writeKeptAlive(out.int8(KEPT_ALIVE), keptAlive);
      case NamedResponse.Attached attached ->
          out.int8(ATTACHED)
              .int64(attached.incarnation())
              .int64(attached.leaseMillis())
              .int64(attached.inheritingMillis())
              .optional(attached.claims(), NamedCodec::writeKeptAlive)
              .int64(attached.extensionMillis());
      case NamedResponse.Candidature candidature ->
          out.int8(CANDIDATURE)
              .int64(candidature.term())
              .optional(candidature.held(), NamedCodec::writeHold)
              .int64(candidature.leaseMillis())
              .int32(candidature.position())
              .optional(candidature.holder(), NamedCodec::writeClient);
      case NamedResponse.Ended _ -> out.int8(ENDED);
      case NamedResponse.Election election -> writeElection(out.int8(ELECTION), election);
      case NamedResponse.Elections elections ->
          out.int8(ELECTIONS)
              .list(elections.elections(), NamedCodec::writeElection)
              .int32(elections.names())
              .int64(elections.inheritingMillis());
      case NamedResponse.Refused refused ->
          out.int8(REFUSED)
              .text(refused.reason().name())
              .text(refused.detail())
              .int64(refused.term())
              .int64(refused.retryMillis());
    }
  }

  static NamedResponse readResponse(FieldReader in) {
    int kind = in.int8();
    return switch (kind) {
      case KEPT_ALIVE -> readKeptAlive(in);
      case ATTACHED ->
          new NamedResponse.Attached(
              in.int64(),
              in.int64(),
              in.int64(),
              in.optional(NamedCodec::readKeptAlive),
              in.int64());
      case CANDIDATURE ->
          new NamedResponse.Candidature(
              in.int64(),
              in.optional(NamedCodec::readHold),
              in.int64(),
              in.int32(),
              in.optional(NamedCodec::readClient));
      case ENDED -> new NamedResponse.Ended();
      case ELECTION -> readElection(in);
      case ELECTIONS ->
          new NamedResponse.Elections(in.list(NamedCodec::readElection), in.int32(), in.int64());
      case REFUSED ->
          new NamedResponse.Refused(
              in.constant(NamedResponse.Reason.values()),
              PeerText.printable(in.text()),
              in.int64(),
              in.int64());
      default -> throw new IllegalArgumentException("unknown kind of response " + kind);
    };
  }

  private static void writeOperation(FieldWriter out, Operation operation) {
    switch (operation) {
      case Operation.Want(Wish wish) -> {
        out.int8(WANT).int64(wish.number()).text(wish.name());
        out.int32(wish.priority()).int64(wish.ageMillis());
      }
      case Operation.Withdraw(long wish) -> out.int8(WITHDRAW).int64(wish);
      case Operation.Reassert(Hold hold) -> out.int8(REASSERT).group(hold, NamedCodec::writeHold);
      case Operation.Release(String name, long token) -> out.int8(RELEASE).text(name).int64(token);
    }
  }

  private static Operation readOperation(FieldReader in) {
    int kind = in.int8();
    return switch (kind) {
      case WANT ->
          new Operation.Want(
              new Wish(in.int64(), in.text(), in.int32(), readMillis(in, "ageMillis")));
      case WITHDRAW -> new Operation.Withdraw(in.int64());
      case REASSERT -> new Operation.Reassert(in.group(NamedCodec::readHold));
      case RELEASE -> new Operation.Release(in.text(), in.int64());
      default -> throw new IllegalArgumentException("unknown kind of operation " + kind);
    };
  }

  private static void writeEvent(FieldWriter out, SessionEvent event) {
    switch (event) {
      case SessionEvent.Granted(Hold hold) -> out.int8(GRANTED).group(hold, NamedCodec::writeHold);
      case SessionEvent.Kept(String name, long token) -> out.int8(KEPT).text(name).int64(token);
      case SessionEvent.Lost(String name, long token) -> out.int8(LOST).text(name).int64(token);
    }
  }

  private static SessionEvent readEvent(FieldReader in) {
    int kind = in.int8();
    return switch (kind) {
      case GRANTED -> new SessionEvent.Granted(in.group(NamedCodec::readHold));
      case KEPT -> new SessionEvent.Kept(in.text(), in.int64());
      case LOST -> new SessionEvent.Lost(in.text(), in.int64());
      default -> throw new IllegalArgumentException("unknown kind of event " + kind);
    };
  }

  private static void writeKeptAlive(FieldWriter out, NamedResponse.KeptAlive keptAlive) {
    out.int64(keptAlive.applied())
        .int64(keptAlive.firstEvent())
        .list(keptAlive.events(), NamedCodec::writeEvent);
  }

  private static NamedResponse.KeptAlive readKeptAlive(FieldReader in) {
    return new NamedResponse.KeptAlive(in.int64(), in.int64(), in.list(NamedCodec::readEvent));
  }

  private static void writeElection(FieldWriter out, NamedResponse.Election election) {
    out.text(election.name())
        .text(election.state().name())
        .optional(election.holder(), NamedCodec::writeClient)
        .int64(election.token())
        .int64(election.heldForMillis())
        .int32(election.waiting());
  }

  private static NamedResponse.Election readElection(FieldReader in) {
    return new NamedResponse.Election(
        in.text(),
        in.constant(NamedResponse.Election.State.values()),
        in.optional(NamedCodec::readClient),
        in.int64(),
        in.int64(),
        in.int32());
  }

  private static void writeHold(FieldWriter out, Hold hold) {
    out.text(hold.name()).int64(hold.wish()).int64(hold.token()).text(hold.ticket());
  }

  private static Hold readHold(FieldReader in) {
    return new Hold(in.text(), in.int64(), in.int64(), in.text());
  }

  private static void writeClient(FieldWriter out, Client client) {
    out.text(client.name()).text(client.address());
  }

  private static Client readClient(FieldReader in) {
    return new Client(in.text(), in.text());
  }

  private static FieldWriter writeSession(FieldWriter out, UUID session) {
    return out.int64(session.getMostSignificantBits()).int64(session.getLeastSignificantBits());
  }

  private static UUID readSession(FieldReader in) {
    return new UUID(in.int64(), in.int64());
  }
}
