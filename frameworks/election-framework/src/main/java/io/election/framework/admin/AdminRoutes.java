package io.election.framework.admin;

import io.election.api.admin.AdminException;
import io.election.api.admin.AdminException.Kind;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.json.JsonValue;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code election/overview} and {@code election/actions}. The framework checks the login,
 * and must accept an action only as a JSON body, which no other site's page can send unasked.
 */
public final class AdminRoutes {

  /** Readers share an answer, so that they cannot crowd out the renewals of leases. */
  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final int LONGEST_FIELD = 255;

  private final ElectionAdmin admin;
  private final @Nullable String changeHint;
  private final AtomicLong actions = new AtomicLong();

  private final JobSummaries summaries;
  private final KeyCensus keys;
  private @Nullable Cached cached;

  private record Cached(Answer answer, long atNanos, long actions) {}

  /** An HTTP answer. */
  public record Answer(int status, String mediaType, String body) {

    /** Refuses a caller. */
    public static Answer forbidden(String detail) {
      return problem(403, "Forbidden", detail);
    }

    private static Answer of(JsonValue json) {
      return new Answer(200, "application/json", json.toString());
    }

    private static Answer of(AdminException failure) {
      String detail = String.valueOf(failure.getMessage());
      return switch (failure.kind()) {
        case INVALID -> problem(400, "Bad Request", detail);
        case UNKNOWN -> problem(404, "Not Found", detail);
        case REFUSED -> problem(409, "Conflict", detail);
        case UNAVAILABLE -> problem(503, "Service Unavailable", detail);
      };
    }

    private static Answer problem(int status, String title, String detail) {
      return new Answer(
          status,
          "application/problem+json",
          JsonValue.object("status", status, "title", title, "detail", detail).toString());
    }
  }

  /**
   * Makes the routes.
   *
   * @param changeHint the line that refuses each action; null if the user allows changes
   */
  public AdminRoutes(ElectionAdmin admin, @Nullable String changeHint) {
    this.admin = admin;
    this.summaries = new JobSummaries(admin);
    this.keys = new KeyCensus(admin, System::nanoTime);
    this.changeHint = changeHint;
  }

  /** Returns the overview. It may block. */
  public synchronized Answer overview() {
    try {
      long done = actions.get();
      if (cached == null
          || cached.actions() != done
          || System.nanoTime() - cached.atNanos() > FRESH_NANOS) {
        if (cached != null && cached.actions() != done) {
          summaries.clear();
          keys.outdate();
        }
        Overview overview = admin.overview();
        summaries.refresh(overview.jobs(), System.nanoTime());
        keys.refresh(overview);
        Answer answer =
            Answer.of(OverviewJson.of(overview, admin, summaries, keys, changeHint, Instant.now()));
        cached = new Cached(answer, System.nanoTime(), done);
      }
      return cached.answer();
    } catch (AdminException failure) {
      return Answer.of(failure);
    }
  }

  /**
   * Answers {@code overview?history=ID}. It shares the overview's path, so that each existing login
   * rule covers it. It may block.
   */
  public synchronized Answer history(String job) {
    try {
      String id = field(JsonValue.object("history", job), "history");
      return Answer.of(OverviewJson.history(id, admin.history(id), stateOf(id)));
    } catch (AdminException failure) {
      return Answer.of(failure);
    }
  }

  private Overview.@Nullable Job stateOf(String id) {
    try {
      return admin.job(id).orElse(null);
    } catch (AdminException storeFails) {
      // The history comes from memory then, and its note names the cause.
      return null;
    }
  }

  /** Carries out an action of an unknown operator. It may block. */
  public Answer act(JsonValue request) {
    return act(request, null);
  }

  /** The same for the login that the framework has checked, if there is one. */
  public Answer act(JsonValue request, @Nullable String login) {
    if (changeHint != null) {
      return Answer.forbidden(changeHint);
    } else if (request.get("action").text().equals("keys")) {
      return heldKeys(request);
    }
    try {
      return Answer.of(
          JsonValue.object(
              "detail", carryOut(login == null ? admin : admin.withLogin(login), request)));
    } catch (AdminException failure) {
      return Answer.of(failure);
    } finally {
      actions.incrementAndGet();
    }
  }

  /** Keys may be personal data. As an action, their list has each login rule of a change. */
  private synchronized Answer heldKeys(JsonValue request) {
    try {
      return Answer.of(
          HeldKeyTexts.json(
              request.get("name").isNull()
                  ? admin.heldTasks()
                  : admin.heldKeys(field(request, "name")),
              admin));
    } catch (AdminException failure) {
      return Answer.of(failure);
    }
  }

  private static String carryOut(ElectionAdmin admin, JsonValue request) {
    String action = field(request, "action");
    String name = field(request, "name");
    return switch (action) {
      case "pause" -> {
        admin.pause(name);
        yield "job "
            + name
            + " is paused; a present run goes on, and skipped firings are not caught up";
      }
      case "resume" -> {
        admin.resume(name);
        yield "job " + name + " is resumed";
      }
      case "run" -> {
        admin.runNow(name);
        yield admin.declaredJobs().contains(name)
            ? "the leader was asked to run job " + name + " once"
            : "a run of job "
                + name
                + " is requested, but this replica lacks the job; the request waits for a leader that has it";
      }
      case "abandon" -> {
        admin.abandon(name, field(request, "run"));
        yield "the run of job " + name + " is abandoned; the next run may overlap it";
      }
      case "forget" -> {
        admin.forget(name);
        yield "job " + name + " is forgotten, until a replica that has it leads";
      }
      // Version 1.1 ignores an unknown field, so an action with a token has a name of its own.
      case "transfer", "transfer-hold" -> {
        String target = field(request, "to");
        if (action.equals("transfer")) {
          admin.transfer(name, target);
        } else {
          admin.transfer(name, target, token(request));
        }
        yield "the leader of " + name + " was asked to drain and hand over to " + target;
      }
      case "release", "release-hold" -> {
        if (action.equals("release")) {
          admin.release(name);
        } else {
          admin.release(name, token(request));
        }
        yield "the leader of "
            + name
            + " was asked to drain and release it"
            + keptByRun(admin, name);
      }
      default ->
          throw new AdminException(
              Kind.INVALID,
              "the action must be pause, resume, run, abandon, forget, transfer, transfer-hold, release, release-hold or keys");
    };
  }

  /** A release leaves the run of a job alone, and that run keeps other work from its lock. */
  private static String keptByRun(ElectionAdmin admin, String name) {
    if (!admin.isOnDemand(name)) {
      return "";
    }
    return admin.overview().jobs().stream()
        .filter(job -> job.election().equals(name) && OverviewJson.isRunning(job))
        .findFirst()
        .map(
            job ->
                "; it stays held by the run of job " + job.id() + ", so abandon that if it hangs")
        .orElse("");
  }

  private static long token(JsonValue request) {
    try {
      return Long.parseLong(field(request, "token"));
    } catch (NumberFormatException noNumber) {
      throw new AdminException(Kind.INVALID, "the field token must be a whole number in quotes");
    }
  }

  private static String field(JsonValue request, String name) {
    String text = request.get(name).text();
    if (text.isEmpty() || text.length() > LONGEST_FIELD) {
      throw new AdminException(
          Kind.INVALID,
          "the field " + name + " must be a text of 1 to " + LONGEST_FIELD + " characters");
    }
    return text;
  }
}
