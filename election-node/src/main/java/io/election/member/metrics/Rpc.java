package io.election.member.metrics;

import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.VoteRequest;

/** What one node asks of another. */
enum Rpc {
  REQUEST_VOTE,
  PRE_VOTE,
  APPEND_ENTRIES,
  NAMED_TABLE,
  TIMEOUT_NOW;

  static Rpc of(PeerRequest request) {
    return switch (request) {
      case VoteRequest vote -> vote.preVote() ? PRE_VOTE : REQUEST_VOTE;
      case HeartbeatRequest _ -> APPEND_ENTRIES;
      case TableRequest _ -> NAMED_TABLE;
      case TimeoutNowRequest _ -> TIMEOUT_NOW;
    };
  }
}
