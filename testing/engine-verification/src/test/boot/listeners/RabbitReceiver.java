package org.acme;

import io.election.api.LeaderOnly;
import org.springframework.amqp.rabbit.annotation.Exchange;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.QueueBinding;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.stereotype.Component;

@Component
@RabbitListener(queuesToDeclare = @Queue("orders"))
public class RabbitReceiver {

  private final Ledger ledger;

  RabbitReceiver(Ledger ledger, RabbitTemplate template) {
    this.ledger = ledger;
    Ledger.readInput(message -> template.convertAndSend("orders", message));
  }

  @RabbitHandler
  @LeaderOnly
  public void receive(String message) throws InterruptedException {
    ledger.write(message);
  }

  @RabbitListener(queuesToDeclare = @Queue("idle"))
  @LeaderOnly
  public void idle(String message) {}

  @RabbitListener(
      bindings = @QueueBinding(value = @Queue, exchange = @Exchange(name = "all", type = "fanout")))
  @LeaderOnly
  public void broadcast(String message) {}
}
