package org.acme;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** An ordinary application with a database and a scheduler. */
@SpringBootApplication
@EnableScheduling
public class Orders {

  public static void main(String[] arguments) {
    SpringApplication.run(Orders.class, arguments);
  }
}
