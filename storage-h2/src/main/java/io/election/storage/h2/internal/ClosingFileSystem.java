package io.election.storage.h2.internal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * Closes the file of a database that H2 fails to open. If H2 can read the header but not the
 * transactions, it drops its only reference to the open and locked file. No {@linkplain
 * QuietlyClosingChannel close} fails.
 */
public final class ClosingFileSystem extends FilePathWrapper {

  private static final String SCHEME = "election";

  /** Goes before the path in a URL. */
  public static final String PREFIX = SCHEME + ":";

  private static final ScopedValue<List<FileChannel>> OPENED = ScopedValue.newInstance();

  /** Connects to a database whose URL has the {@link #PREFIX}. A failure leaves no file open. */
  public static Connection connect(DataSource source) throws SQLException {
    FilePath.register(new ClosingFileSystem());
    List<FileChannel> opened = new ArrayList<>();
    try {
      return ScopedValue.where(OPENED, opened).call(source::getConnection);
    } catch (SQLException | RuntimeException failure) {
      for (FileChannel channel : opened) {
        try {
          channel.close();
        } catch (IOException another) {
          failure.addSuppressed(another);
        }
      }
      throw failure;
    }
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    FileChannel channel = new QuietlyClosingChannel(super.open(mode));
    if (OPENED.isBound()) {
      OPENED.get().add(channel);
    }
    return channel;
  }
}
