package org.acme;

import io.election.api.NotLeaderException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Answers 200 if the guarded method returns, whether it has run or was skipped. */
@RestController
class BillEndpoint {
  private final Billing billing;

  BillEndpoint(Billing billing) {
    this.billing = billing;
  }

  @PostMapping("/bill")
  void bill(@RequestParam String id, @RequestParam int steps) throws InterruptedException {
    // The request does other work first, so a stop may begin on its way to the lock.
    Thread.sleep(50);
    billing.bill(id, steps);
  }

  @ExceptionHandler
  @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
  String refused(NotLeaderException refusal) {
    return refusal.getMessage();
  }
}
