package io.election.transport.stream;

/**
 * A frame that was received and authenticated.
 *
 * @param type one of the constants, or a type of a later version
 * @param call the number of the call that it belongs to; 0 if it belongs to none
 * @param fields valid only until the next frame is read
 */
record Frame(int type, int call, FieldReader fields) {

  /** The sender of all following peer messages in this direction. */
  static final int SENDER = 1;

  /** A peer request, or its response. */
  static final int PEER = 2;

  /** A request about named elections, or its response. */
  static final int NAMED = 3;

  /** An empty request, or its empty response. */
  static final int PING = 4;

  /** The response to a request that is unreadable or rejected; it holds the cause as text. */
  static final int ERROR = 5;

  /** The accepting end asks for a new connection, since its TLS credentials have changed. */
  static final int RENEW = 6;

  /** The largest frame. A page of 1,000 elections with the longest names takes 2.4 MB. */
  static final int MOST_BYTES = 4 << 20;

  /** The largest first frame, which is read before its sender is authenticated. */
  static final int MOST_BYTES_OF_FIRST = 256;
}
