package io.election.transport.stream;

import static io.election.transport.stream.TestMember.PATIENCE;
import static io.election.transport.stream.TestMember.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.file.Reloading;
import io.election.api.named.NamedRequest;
import io.election.api.transport.CallFailure;
import io.election.api.transport.MemberTlsFiles;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Recipient;
import io.election.api.transport.Refusal;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TableRequest;
import io.election.fixtures.certificates.CertificateAuthority;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
class MutualTlsStreamTest {

  private final CertificateAuthority authority = new CertificateAuthority("members");
  private final TestMember one = new TestMember(1);
  private final TestMember two = new TestMember(2);
  private final List<Reloading<SSLContext>> opened = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void close() {
    one.close();
    two.close();
    opened.forEach(Reloading::close);
  }

  /** The credentials of node {@code id}, which trust the members' authority. */
  private SSLContext context(CertificateAuthority.Identity identity, int id) {
    String name = "node" + opened.size();
    identity.write(directory, name);
    authority.write(directory.resolve("ca.crt"));
    opened.add(
        new MemberTlsFiles(
                directory.resolve(name + ".crt"),
                directory.resolve(name + ".key"),
                directory.resolve("ca.crt"))
            .open(id));
    return opened.get(opened.size() - 1).get();
  }

  private SSLContext context(int id) {
    return context(authority.issue("node-" + id), id);
  }

  private void start(SSLContext ofOne, SSLContext ofTwo) {
    one.tls = Optional.of(() -> ofOne);
    two.tls = Optional.of(() -> ofTwo);
    two.start();
    one.start();
  }

  private Throwable failure() {
    Throwable failure = catchThrowable(one.call(two.member())::join);
    assertThat(two.requests).isEmpty();
    return failure;
  }

  @Test
  void messagesOfManyRecordsPassTlsAndTheSecret() {
    one.secret = Optional.of(new SharedSecret("the secret of this cluster"));
    two.secret = one.secret;
    start(context(1), context(2));
    String text = "x".repeat(TableRequest.LONGEST_TEXT);

    List<CompletionStage<PeerResponse>> calls =
        IntStream.rangeClosed(1, 40)
            .mapToObj(
                part ->
                    new TableRequest(
                        TestMember.sender(1), 1, 1, part, false, text, Recipient.UNKNOWN))
            .map(request -> one.transport().send(two.member(), request))
            .toList();

    assertThat(calls).allSatisfy(call -> assertThat(call).succeedsWithin(PATIENCE));
    assertThat(two.requests)
        .extracting(request -> ((TableRequest) request).part())
        .hasSize(40)
        .isSorted();
  }

  @Test
  void aPeerWithTheCertificateOfAnotherMemberGetsNoMessage() {
    start(context(1), context(3));

    Throwable failure = failure();

    assertThat(failure).hasMessageEndingWith("is that of anything, node-3; node-2 is expected");
    assertThat(CallFailure.of(failure)).isEqualTo(CallFailure.TLS);
  }

  @Test
  void aPeerOfAnotherAuthorityGetsNoMessage() {
    start(context(1), context(new CertificateAuthority("other").issue("node-2"), 2));

    assertThat(CallFailure.of(failure())).isEqualTo(CallFailure.TLS);
  }

  @Test
  void aCallerOfAnotherAuthorityIsRefused() {
    start(context(new CertificateAuthority("members").issue("node-1"), 1), context(2));

    assertThat(failure()).isNotNull();
  }

  @Test
  void aCallerWithTheCertificateOfAnotherMemberIsRefused() throws Exception {
    start(context(3), context(2));

    assertThat(failure()).hasMessageEndingWith("came with the certificate of anything, node-3");
    assertThat(next(two.refusals).reason()).isEqualTo(Refusal.Reason.IMPERSONATION);
  }

  @Test
  void aClientWithoutACertificateReachesTheListenerButCannotUpgrade() throws Exception {
    SSLContext anonymous = CertificateAuthority.context(authority.certificate());
    start(anonymous, context(2));

    assertThat(failure()).hasMessageContaining("came without a certificate");
    for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
      try (SSLSocket socket =
          (SSLSocket)
              anonymous
                  .getSocketFactory()
                  .createSocket(InetAddress.getLoopbackAddress(), two.port)) {
        socket.setEnabledProtocols(new String[] {protocol});
        socket
            .getOutputStream()
            .write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream())
            .asString(StandardCharsets.US_ASCII)
            .startsWith("HTTP/1.1 404");
      }
    }
  }

  @Test
  void aPeerWithoutTlsGetsNoMessage() {
    SSLContext context = context(1);
    one.tls = Optional.of(() -> context);
    two.start();
    one.start();

    assertThat(CallFailure.of(failure())).isEqualTo(CallFailure.TLS);
  }

  @Test
  void newCredentialsOfThePeerRenewTheConnectionWithoutLosingACall() {
    AtomicReference<SSLContext> ofTwo = new AtomicReference<>(context(2));
    SSLContext ofOne = context(1);
    one.tls = Optional.of(() -> ofOne);
    two.tls = Optional.of(ofTwo::get);
    two.start();
    one.start(two.member());

    one.callUntilReconnected(two, () -> ofTwo.set(context(2)));
  }

  @Test
  void aConnectionEndsWhenTheCallersCertificateExpires() {
    CertificateAuthority.Identity brief =
        authority.issue("CN=node-1", CertificateAuthority.validFor(Duration.ofHours(1)));
    SSLContext context = context(2);
    two.tls = Optional.of(() -> context);
    AtomicReference<Instant> time = new AtomicReference<>(Instant.now());
    InboundConnections connections =
        new InboundConnections(two.settings(), two, () -> 0, time::get, member -> {});
    String hello = Hello.offer(1, 2, Optional.empty()).toHeader();
    AtomicBoolean isClosed = new AtomicBoolean();
    connections
        .negotiate(hello, "127.0.0.1", Optional.of(brief.certificate()))
        .attach(
            new Wire() {
              @Override
              public void write(ByteBuffer bytes) {}

              @Override
              public long unsentBytes() {
                return 0;
              }

              @Override
              public void close() {
                isClosed.set(true);
              }
            });
    connections.sweep(0);
    assertThat(isClosed).isFalse();

    time.set(time.get().plus(Duration.ofHours(2)));
    connections.sweep(0);

    assertThat(isClosed).isTrue();
    assertThat(connections.negotiate(hello, "127.0.0.1", Optional.of(brief.certificate())).status())
        .isEqualTo(401);
  }

  @Test
  void filesWithTheCertificateOfAnotherMemberAreRefused() {
    assertThatThrownBy(() -> context(authority.issue("node-3"), 1))
        .hasMessageContaining("node0.crt")
        .hasMessageEndingWith(
            "give this node a certificate with the DNS name node-1 or its host name; one that covers other members too needs a shared secret");
  }

  @Test
  void aCertificateMayReadWhereReadsAreProtected() {
    two.monitor = Optional.empty();
    start(context(1), context(2));

    assertThat(
            one.transport()
                .sendNamed(two.member(), "", new NamedRequest.Browse("", "", 1), PATIENCE))
        .succeedsWithin(PATIENCE);
  }
}
