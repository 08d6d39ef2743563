package org.acme;

import io.election.api.LeaderOnly;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@KafkaListener(topics = "orders", groupId = "orders")
public class KafkaReceiver {

  private final Ledger ledger;

  KafkaReceiver(Ledger ledger, KafkaTemplate<String, String> template) {
    this.ledger = ledger;
    Ledger.readInput(message -> template.send("orders", message).join());
  }

  @KafkaHandler
  @LeaderOnly
  public void receive(String message) throws InterruptedException {
    ledger.write(message);
  }

  @KafkaListener(topics = "idle", groupId = "idle")
  @LeaderOnly
  public void idle(String message) {}
}
