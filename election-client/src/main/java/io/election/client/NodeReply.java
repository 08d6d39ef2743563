package io.election.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.client.internal.http.JacksonTrees;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What came back from one node that was asked for its status. */
public sealed interface NodeReply {

  /** The node that was asked. */
  URI url();

  /**
   * It answered.
   *
   * @param json the whole answer, with the fields that this version does not know
   * @param uptimeNanos how long the node's election clock had run when it answered, in nanoseconds;
   *     null if it does not say
   */
  record Answered(URI url, NodeStatus status, @Nullable ObjectNode json, @Nullable Long uptimeNanos)
      implements NodeReply {

    /**
     * Returns the answer as a tree of Jackson 2.
     *
     * @throws IllegalStateException if Jackson 2 is not on the class path
     */
    @Override
    public ObjectNode json() {
      return JacksonTrees.required(json);
    }

    @Override
    public final boolean equals(@Nullable Object other) {
      return other instanceof Answered that && components().equals(that.components());
    }

    @Override
    public final int hashCode() {
      return components().hashCode();
    }

    @Override
    public final String toString() {
      return "Answered[url="
          + url
          + ", status="
          + status
          + ", json="
          + String.valueOf(json)
          + ", uptimeNanos="
          + uptimeNanos
          + "]";
    }

    private List<@Nullable Object> components() {
      return Arrays.<@Nullable Object>asList(url, status, json, uptimeNanos);
    }
  }

  /** It did not, or what answered is no node, or it does not tell this to whoever asked. */
  record Unanswered(NodeException failure) implements NodeReply {

    @Override
    public URI url() {
      return failure.url();
    }

    /** Why, in a few words for people. */
    public String reason() {
      return failure.reason();
    }
  }
}
