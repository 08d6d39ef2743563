package io.election.etcd;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The threads of one connection to etcd. gRPC's shared pools would outlive it, and have two threads
 * for each processor.
 *
 * @param network reads and writes all sockets
 * @param blocking looks up host names and reads certificates
 */
record EtcdThreads(EventLoopGroup network, ThreadPoolExecutor blocking) {

  static EtcdThreads forMembers(int members) {
    ThreadPoolExecutor blocking =
        new ThreadPoolExecutor(
            members + 1,
            members + 1,
            10,
            SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("election-etcd-connect", true),
            new ThreadPoolExecutor.DiscardPolicy());
    blocking.allowCoreThreadTimeOut(true);
    return new EtcdThreads(
        new NioEventLoopGroup(1, new DefaultThreadFactory("election-etcd", true)), blocking);
  }

  /** Ends the threads. The channels must be closed first. */
  void close() {
    blocking.shutdownNow();
    network.shutdownGracefully(0, 1, SECONDS).awaitUninterruptibly(1, SECONDS);
  }
}
