package io.election.storage.h2.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import org.h2.store.fs.FileBaseDefault;
import org.jspecify.annotations.Nullable;

/**
 * A file whose unlocking and closing never fail. If either did, H2 2.5 and later would list the
 * database as closing until the process ends, and each new connection would wait a minute and fail.
 */
final class QuietlyClosingChannel extends FileBaseDefault {

  private final FileChannel file;

  QuietlyClosingChannel(FileChannel file) {
    this.file = file;
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  public synchronized int read(ByteBuffer target, long position) throws IOException {
    return file.read(target, position);
  }

  @Override
  public synchronized int write(ByteBuffer source, long position) throws IOException {
    return file.write(source, position);
  }

  @Override
  public void force(boolean metaData) throws IOException {
    file.force(metaData);
  }

  @Override
  protected void implTruncate(long size) throws IOException {
    file.truncate(size);
  }

  @Override
  public @Nullable FileLock tryLock(long position, long size, boolean shared) throws IOException {
    FileLock lock = file.tryLock(position, size, shared);
    if (lock == null) {
      return null;
    }
    return new FileLock(this, position, size, shared) {
      @Override
      public boolean isValid() {
        return lock.isValid();
      }

      @Override
      public void release() {
        try {
          lock.release();
        } catch (IOException _) {
          // H2 closes the file next, which also ends the lock.
        }
      }
    };
  }

  @Override
  protected void implCloseChannel() {
    try {
      file.close();
    } catch (IOException _) {
      // Each save has forced the file before it returned, so nothing is lost (rule T1).
    }
  }
}
