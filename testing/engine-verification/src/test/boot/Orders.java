package org.acme;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

@SpringBootApplication
@EnableScheduling
public class Orders {

  public static void main(String[] arguments) {
    SpringApplication.run(Orders.class, arguments);
    System.out.println("READY");
  }
}
