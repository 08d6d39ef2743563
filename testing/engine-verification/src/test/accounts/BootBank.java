package org.acme;

import io.election.api.Elections;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Service;

@SpringBootApplication
public class BootBank {

  @Service
  public static class Accounts extends Bank {}

  public static void main(String[] arguments) {
    ApplicationContext beans = SpringApplication.run(BootBank.class, arguments);
    new Teller(beans.getBean(Bank.class), beans.getBean(Elections.class), Thread::new).start();
  }
}
