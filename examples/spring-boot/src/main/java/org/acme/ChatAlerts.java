package org.acme;

import io.election.api.JobAbandoned;
import io.election.api.JobFailed;
import io.election.api.JobMissed;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.event.EventListener;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Posts the trouble of jobs to a chat's web hook, in the format of Slack. */
@Component
@ConditionalOnProperty("chat.web-hook")
class ChatAlerts {

  private static final Logger LOG = LoggerFactory.getLogger(ChatAlerts.class);

  private final URI webHook;
  private final RestClient client;

  ChatAlerts(
      @Value("${chat.web-hook}") URI webHook, @Value("${chat.timeout:5s}") Duration timeout) {
    // Later events wait for this listener, and so does a stop.
    var requests = new JdkClientHttpRequestFactory();
    requests.setReadTimeout(timeout);
    this.webHook = webHook;
    this.client = RestClient.builder().requestFactory(requests).build();
  }

  @EventListener
  void on(JobFailed run) {
    if (!run.willRetry()) {
      post(run.job() + " failed in its run of " + run.due() + ": " + run.failure());
    }
  }

  @EventListener
  void on(JobAbandoned run) {
    post(run.job() + " did not finish its run of " + run.due() + ": " + run.cause());
  }

  @EventListener
  void on(JobMissed miss) {
    post(miss.job() + " missed its firings up to " + miss.due() + ": " + miss.cause());
  }

  private void post(String text) {
    // An exception may quote a customer, whose text must not become a link or a mention.
    String plain = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    try {
      client
          .post()
          .uri(webHook)
          .contentType(MediaType.APPLICATION_JSON)
          .body(Map.of("text", plain, "mrkdwn", false))
          .retrieve()
          .toBodilessEntity();
    } catch (RestClientException failure) {
      // The exception's own message may have the URL, which is a secret.
      LOG.warn(
          "the chat did not take an alert ({}): {}",
          failure.getMostSpecificCause().getClass().getName(),
          text);
    }
  }
}
