package io.election.dashboard;

import io.election.fixtures.servers.Chromium;
import io.election.operations.Program;
import java.nio.file.Path;
import org.openqa.selenium.chrome.ChromeDriver;

/** Starts Chromium. Where it is missing, the test is skipped, or fails on CI. */
final class InstalledBrowser {

  private InstalledBrowser() {}

  static ChromeDriver start(Path profile) {
    Program.assumeInstalled("chromium");
    Program.assumeInstalled("chromedriver");
    return Chromium.start(profile);
  }
}
