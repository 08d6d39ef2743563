package org.acme;

import io.election.api.LeaderOnly;
import org.apache.activemq.broker.BrokerService;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.stereotype.Component;

@Component
public class JmsReceiver {

  private final Ledger ledger;

  JmsReceiver(Ledger ledger, JmsTemplate template) {
    this.ledger = ledger;
    Ledger.readInput(message -> template.convertAndSend("orders", message));
  }

  @JmsListener(destination = "orders")
  @LeaderOnly
  public void receive(String message) throws InterruptedException {
    ledger.write(message);
  }

  /** Runs the broker at the given address. */
  public static class Broker {
    public static void main(String[] arguments) throws Exception {
      BrokerService broker = new BrokerService();
      broker.setPersistent(false);
      broker.setUseJmx(false);
      broker.addConnector(arguments[0]);
      broker.start();
      System.out.println("READY");
      broker.waitUntilStopped();
    }
  }
}
