package io.election.transport.rest.client;

import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.transport.rest.wire.PeerMessages;

/** Writes a message of a hand-over as JSON and reads it again. Others pass unchanged. */
final class CodecRoundTrip {

  private CodecRoundTrip() {}

  static PeerRequest of(PeerRequest request) {
    if (request instanceof VoteRequest vote) {
      return PeerMessages.readVoteRequest(PeerMessages.write(vote));
    }
    if (request instanceof HeartbeatRequest heartbeat) {
      return PeerMessages.readHeartbeatRequest(PeerMessages.write(heartbeat));
    }
    return request instanceof TimeoutNowRequest transfer
        ? PeerMessages.readTimeoutNowRequest(PeerMessages.write(transfer))
        : request;
  }

  static PeerResponse of(PeerResponse response) {
    if (response instanceof VoteResponse vote) {
      return PeerMessages.readVoteResponse(PeerMessages.write(vote));
    }
    if (response instanceof HeartbeatResponse heartbeat) {
      return PeerMessages.readHeartbeatResponse(PeerMessages.write(heartbeat));
    }
    return response instanceof TimeoutNowResponse transfer
        ? PeerMessages.readTimeoutNowResponse(PeerMessages.write(transfer))
        : response;
  }
}
