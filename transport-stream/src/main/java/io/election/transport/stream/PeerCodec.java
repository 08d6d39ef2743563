package io.election.transport.stream;

import io.election.api.Configuration;
import io.election.api.transport.ClusterReport;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PromiseRequest;
import io.election.api.transport.Recipient;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransferToken;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import java.util.Set;

/**
 * Encodes the messages between engines. A message starts with its kind. Its sender travels in a
 * frame of its own. A new field goes to the end of its message or group, and is read only if {@link
 * FieldReader#remainingBytes} is above zero.
 */
final class PeerCodec {

  private static final int VOTE = 1;
  private static final int HEARTBEAT = 2;
  private static final int TIMEOUT_NOW = 3;
  private static final int TABLE = 4;
  private static final int REFUSAL = 5;

  private PeerCodec() {}

  static void writeRequest(FieldWriter out, PeerRequest request) {
    switch (request) {
      case HeartbeatRequest heartbeat ->
          writeHead(out, HEARTBEAT, request)
              .list(heartbeat.reachable(), FieldWriter::int32)
              .text(heartbeat.transferSeal())
              .group(heartbeat.promise(), PeerCodec::writePromise)
              .flag(heartbeat.heir());
      case VoteRequest vote ->
          writeHead(out, VOTE, request)
              .flag(vote.preVote())
              .optional(vote.transfer(), PeerCodec::writeToken);
      case TimeoutNowRequest timeoutNow ->
          writeHead(out, TIMEOUT_NOW, request).text(timeoutNow.number());
      case TableRequest table ->
          writeHead(out, TABLE, request).int32(table.part()).flag(table.last()).text(table.text());
    }
  }

  private static FieldWriter writeHead(FieldWriter out, int kind, PeerRequest request) {
    return out.int8(kind)
        .int64(request.term())
        .int64(request.round())
        .group(request.recipient(), PeerCodec::writeRecipient);
  }

  static PeerRequest readRequest(FieldReader in, Sender sender) {
    int kind = in.int8();
    long term = in.int64();
    long round = in.int64();
    Recipient recipient = in.group(PeerCodec::readRecipient);
    return switch (kind) {
      case HEARTBEAT ->
          new HeartbeatRequest(
              sender,
              term,
              round,
              Set.copyOf(in.list(PeerCodec::readId)),
              in.text(),
              in.group(PeerCodec::readPromise),
              in.flag(),
              recipient);
      case VOTE ->
          new VoteRequest(
              sender, term, round, in.flag(), in.optional(PeerCodec::readToken), recipient);
      case TIMEOUT_NOW -> {
        // The request does not check its number, but the token that the engine makes of it does.
        TransferToken token = new TransferToken(sender.nodeId(), term, in.text(), false);
        yield new TimeoutNowRequest(sender, term, round, token.number(), recipient);
      }
      case TABLE ->
          new TableRequest(sender, term, round, in.int32(), in.flag(), in.text(), recipient);
      default -> throw new IllegalArgumentException("unknown kind of request " + kind);
    };
  }

  static void writeResponse(FieldWriter out, PeerResponse response) {
    switch (response) {
      case HeartbeatResponse heartbeat ->
          out.int8(HEARTBEAT)
              .int64(heartbeat.term())
              .flag(heartbeat.accepted())
              .int32(heartbeat.priority())
              .int64(heartbeat.promisedNanos())
              .int64(heartbeat.neededNanos());
      case VoteResponse vote ->
          out.int8(VOTE).int64(vote.term()).flag(vote.granted()).int64(vote.promiseLeftNanos());
      case TimeoutNowResponse timeoutNow ->
          out.int8(TIMEOUT_NOW).int64(timeoutNow.term()).flag(timeoutNow.accepted());
      case TableResponse table -> out.int8(TABLE).int64(table.term()).int32(table.parts());
      case Refusal refusal -> {
        out.int8(REFUSAL).text(refusal.reason().name()).text(refusal.detail());
        out.int64(refusal.starts());
      }
    }
  }

  static PeerResponse readResponse(FieldReader in, Sender sender) {
    int kind = in.int8();
    return switch (kind) {
      case HEARTBEAT ->
          new HeartbeatResponse(sender, in.int64(), in.flag(), in.int32(), in.int64(), in.int64());
      case VOTE -> new VoteResponse(sender, in.int64(), in.flag(), in.int64());
      case TIMEOUT_NOW -> new TimeoutNowResponse(sender, in.int64(), in.flag());
      case TABLE -> new TableResponse(sender, in.int64(), in.int32());
      case REFUSAL ->
          new Refusal(
              sender,
              in.constant(Refusal.Reason.values()),
              PeerText.printable(in.text()),
              in.int64());
      default -> throw new IllegalArgumentException("unknown kind of response " + kind);
    };
  }

  /** Whether a response is of the kind that the request asks for. */
  static boolean answers(PeerResponse response, PeerRequest request) {
    return switch (response) {
      case HeartbeatResponse _ -> request instanceof HeartbeatRequest;
      case VoteResponse _ -> request instanceof VoteRequest;
      case TimeoutNowResponse _ -> request instanceof TimeoutNowRequest;
      case TableResponse _ -> request instanceof TableRequest;
      case Refusal _ -> true;
    };
  }

  /** The protocol version comes first, since the fields of another version may differ. */
  static void writeSender(FieldWriter out, Sender sender) {
    out.int32(sender.protocolVersion())
        .text(sender.clusterId())
        .int32(sender.nodeId())
        .group(sender.incarnation(), PeerCodec::writeIncarnation)
        .text(sender.configuration().toText())
        .optional(sender.report(), PeerCodec::writeReport);
  }

  /** Reads what follows the protocol version. */
  static Sender readSender(FieldReader in, int protocolVersion) {
    return new Sender(
        in.text(),
        protocolVersion,
        in.int32(),
        in.group(PeerCodec::readIncarnation),
        readConfiguration(in),
        in.optional(PeerCodec::readReport));
  }

  private static void writeReport(FieldWriter out, ClusterReport report) {
    out.flag(report.leased())
        .optional(report.supersededBy(), (group, members) -> group.text(members.toText()));
  }

  private static ClusterReport readReport(FieldReader in) {
    return new ClusterReport(in.flag(), in.optional(PeerCodec::readConfiguration));
  }

  private static Configuration readConfiguration(FieldReader in) {
    return Configuration.parse(in.text());
  }

  private static void writeIncarnation(FieldWriter out, Incarnation incarnation) {
    out.int64(incarnation.directory()).int64(incarnation.starts()).int64(incarnation.nonce());
  }

  private static Incarnation readIncarnation(FieldReader in) {
    return new Incarnation(in.int64(), in.int64(), in.int64());
  }

  private static void writeRecipient(FieldWriter out, Recipient recipient) {
    out.int64(recipient.term()).optional(recipient.incarnation(), PeerCodec::writeIncarnation);
  }

  private static Recipient readRecipient(FieldReader in) {
    return new Recipient(in.int64(), in.optional(PeerCodec::readIncarnation));
  }

  private static void writePromise(FieldWriter out, PromiseRequest promise) {
    out.int64(promise.lengthNanos()).int64(promise.spreadNanos()).int64(promise.intervalNanos());
  }

  private static PromiseRequest readPromise(FieldReader in) {
    return new PromiseRequest(in.int64(), in.int64(), in.int64());
  }

  private static void writeToken(FieldWriter out, TransferToken token) {
    out.int32(token.leaderId()).int64(token.term()).text(token.number()).flag(token.died());
  }

  private static TransferToken readToken(FieldReader in) {
    return new TransferToken(in.int32(), in.int64(), in.text(), in.flag());
  }

  private static int readId(FieldReader in) {
    int id = in.int32();
    if (id < 1) {
      throw new IllegalArgumentException("a node id must be at least 1: " + id);
    }
    return id;
  }
}
