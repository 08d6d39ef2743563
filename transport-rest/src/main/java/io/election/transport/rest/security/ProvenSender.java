package io.election.transport.rest.security;

import io.election.api.transport.KnownMembers;
import io.election.api.transport.MemberCertificate;
import io.election.api.transport.Refusal;
import java.util.Locale;
import java.util.Optional;

/**
 * Who sent a request, as far as it was proven.
 *
 * @param address where it comes from
 * @param certificate the certificate of the connection, if one was asked for
 * @param signature the signature on the request, if one was asked for
 * @param key the one of this node's keys that it was made with
 */
public record ProvenSender(
    String address,
    Optional<MemberCertificate> certificate,
    Optional<RequestSignature> signature,
    Optional<SigningKey> key,
    KnownMembers members) {

  /**
   * Refuses a message that one member sends in the name of another.
   *
   * @param nodeId whom the message itself names
   * @throws UnprovenSenderException if it is somebody else
   */
  public void mustBe(int nodeId) {
    certificate
        .filter(shown -> !members.acceptClaim(shown, nodeId))
        .ifPresent(
            shown -> {
              throw new UnprovenSenderException(
                  Refusal.Reason.IMPERSONATION,
                  String.format(
                      Locale.ROOT,
                      "a message of node %d came from %s with the certificate of %s",
                      nodeId,
                      address,
                      shown.description()));
            });
    signature
        .filter(signed -> signed.from() != nodeId)
        .ifPresent(
            signed -> {
              throw new UnprovenSenderException(
                  Refusal.Reason.IMPERSONATION,
                  String.format(
                      Locale.ROOT,
                      "a message of node %d came from %s with the signature of node %d",
                      nodeId,
                      address,
                      signed.from()));
            });
  }
}
