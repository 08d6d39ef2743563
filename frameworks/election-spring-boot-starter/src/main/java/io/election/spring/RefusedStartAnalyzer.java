package io.election.spring;

import io.election.member.keys.StartRefusedException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports a refused start as its one line, without a stack trace. */
class RefusedStartAnalyzer extends AbstractFailureAnalyzer<StartRefusedException> {

  @Override
  protected FailureAnalysis analyze(Throwable failure, StartRefusedException refusal) {
    // The line has the remedy, so there is no separate action.
    return new FailureAnalysis(refusal.getMessage(), null, refusal);
  }
}
