package io.election.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.Chromium;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;

/** The page of a {@link ShopReplicas} in Chromium. After the login, only the keyboard is used. */
final class JobsPage implements AutoCloseable {

  private static final int MOST_TABS = 400;

  private final ChromeDriver browser;

  JobsPage(Path profile) {
    browser = Chromium.start(profile);
    size(1280, 800);
  }

  /** Logs in through Spring Security's form, or with the browser's Basic login in Quarkus. */
  void open(String url) {
    if (url.contains("/actuator/")) {
      browser.get(url);
      browser.findElement(By.name("username")).sendKeys(ShopReplicas.USER);
      browser.findElement(By.name("password")).sendKeys(ShopReplicas.PASSWORD, Keys.ENTER);
    } else {
      // A driver cannot type into the browser's own dialog, but the browser remembers this login.
      String login = URLEncoder.encode(ShopReplicas.USER, UTF_8) + ":" + ShopReplicas.PASSWORD;
      browser.get(url.replace("//", "//" + login + "@").replace("index.html", "overview"));
      browser.get(url);
    }
    await("#summary", "You see");
  }

  void openWithoutLogin(String url) {
    browser.get(url);
    await("#summary", "You see");
  }

  /** Fills in the page's own dialog. An empty name makes the secret a token. */
  void logIn(String name, String secret) {
    await("#login-dialog[open]", "Password");
    browser.findElement(By.name("username")).clear();
    browser.findElement(By.name("username")).sendKeys(name);
    browser.findElement(By.name("password")).sendKeys(secret, Keys.ENTER);
  }

  /** A browser drops the cookie of a session that has expired. */
  void endSession() {
    browser.executeCdpCommand("Network.clearBrowserCookies", Map.of());
  }

  void back() {
    browser.navigate().back();
  }

  void leave() {
    browser.get("about:blank");
  }

  String text(String selector) {
    return String.valueOf(
            browser.executeScript(
                "return document.querySelector(arguments[0])?.innerText ?? ''", selector))
        .replace('\u00a0', ' ');
  }

  void await(String selector, String... parts) {
    await(Awaiting.LIMIT, selector, parts);
  }

  void await(Duration limit, String selector, String... parts) {
    try {
      Awaiting.await(selector, limit, () -> Stream.of(parts).allMatch(text(selector)::contains));
    } catch (AssertionError missing) {
      throw new AssertionError(
          selector + " lacks " + String.join(", ", parts) + " in:\n" + text("body"), missing);
    }
  }

  void type(CharSequence... keys) {
    new Actions(browser).sendKeys(keys).perform();
  }

  /** Tabs to the control whose label begins so, and presses Enter. */
  void press(String label) {
    String hasFocus =
        "const { ariaLabel, tagName, textContent } = document.activeElement;"
            + " return (ariaLabel ?? (tagName === 'BUTTON' ? textContent : '')).startsWith(arguments[0])";
    for (int tabs = 0; !Boolean.TRUE.equals(browser.executeScript(hasFocus, label)); tabs++) {
      assertThat(tabs).as("tabs to " + label).isLessThan(MOST_TABS);
      type(Keys.TAB);
    }
    type(Keys.ENTER);
  }

  /** Clicks twice, and lets the page change in between, as a person's double click may. */
  void doubleClick(String label, Runnable between) {
    Map<?, ?> place =
        (Map<?, ?>)
            Objects.requireNonNull(
                browser.executeScript(
                    """
                    const button = document.querySelector(`[aria-label="${arguments[0]}"]`);
                    button.scrollIntoView({ block: 'center' });
                    const { x, y } = button.getBoundingClientRect();
                    return { x: x + 9, y: y + 9 };
                    """,
                    label));
    click(place, 1);
    between.run();
    click(place, 2);
  }

  private void click(Map<?, ?> place, int count) {
    for (String type : List.of("mousePressed", "mouseReleased")) {
      Map<String, Object> event =
          new HashMap<>(Map.of("type", type, "button", "left", "clickCount", count));
      place.forEach((axis, value) -> event.put(String.valueOf(axis), value));
      browser.executeCdpCommand("Input.dispatchMouseEvent", event);
    }
  }

  void confirm() {
    await("#confirm[open]", "Cancel");
    type(Keys.TAB, Keys.ENTER);
  }

  void filter(String words) {
    press("Filter by name");
    browser.switchTo().activeElement().sendKeys(Keys.chord(Keys.CONTROL, "a"), words);
  }

  /**
   * Checks on a phone and on a desktop that an element is on the screen, and that all text stays
   * text. It leaves a picture of each.
   */
  void assertShows(String selector, String picture) throws IOException {
    for (int width : new int[] {390, 1280}) {
      size(width, 800);
      Files.write(
          ShopReplicas.OUTPUT.resolve(picture + "-" + width + ".png"),
          browser.getScreenshotAs(OutputType.BYTES));
      assertThat(
              browser.executeScript(
                  """
                  const { top, bottom } = document.querySelector(arguments[0]).getBoundingClientRect();
                  return top >= 0 && top < bottom && bottom <= innerHeight
                    && document.documentElement.scrollWidth <= arguments[1];
                  """,
                  selector,
                  width))
          .as("%s is on a screen of %d pixels", selector, width)
          .isEqualTo(true);
    }
    assertThat(browser.findElements(By.cssSelector(":is(#jobs, #history, dialog) :is(img, b, i)")))
        .isEmpty();
    assertThat(text("body")).doesNotContainPattern("[\\x{202E}\\x1B]");
  }

  /**
   * Checks that nothing is wider than a small phone or a desktop, in light, in dark and with large
   * text, and that a finger can hit each button. It leaves a picture of each.
   */
  void assertFits(String picture) throws IOException {
    for (int width : new int[] {320, 1280}) {
      for (String look : List.of("light", "dark", "large")) {
        size(width, text("dialog[open]").isEmpty() ? 2400 : 800);
        setLook(look);
        Files.write(
            ShopReplicas.OUTPUT.resolve(picture + "-" + width + "-" + look + ".png"),
            browser.getScreenshotAs(OutputType.BYTES));
        assertThat(
                browser.executeScript(
                    """
                    const width = arguments[0];
                    return [...document.querySelectorAll('body *')].filter((each) => {
                      const box = each.getBoundingClientRect();
                      const isSmall = width < 640 && each.matches('button, a, input') && Math.min(box.width, box.height) < 43.5;
                      return box.width > 0 && (box.right > width + 1 || isSmall);
                    }).map((each) => each.outerHTML.slice(0, 80)).join('\\n');
                    """,
                    width))
            .as("too wide or too small in %s at %d pixels, %s", picture, width, look)
            .isEqualTo("");
      }
    }
    setLook("light");
    size(1280, 800);
  }

  private void setLook(String look) {
    String scheme = look.equals("dark") ? "dark" : "light";
    browser.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    int pixels = look.equals("large") ? 32 : 16;
    browser.executeCdpCommand("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", pixels)));
    String size = "return getComputedStyle(document.documentElement).fontSize";
    Awaiting.await(
        "the text has its size", () -> (pixels + "px").equals(browser.executeScript(size)));
  }

  /** Reloads the page, and returns the time until the frame with its headline has been drawn. */
  long millisToHeadline() {
    Map<String, Object> script =
        browser.executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument",
            Map.of(
                "source",
                """
                window.drawn = new Promise((resolve) => new MutationObserver(() => {
                  if (document.querySelector('#jobs .job')) {
                    requestAnimationFrame(() => setTimeout(() => resolve(Math.round(performance.now()))));
                  }
                }).observe(document, { childList: true, subtree: true }));
                """));
    browser.navigate().refresh();
    long millis = Long.parseLong(String.valueOf(browser.executeScript("return window.drawn")));
    browser.executeCdpCommand("Page.removeScriptToEvaluateOnNewDocument", script);
    return millis;
  }

  private void size(int width, int height) {
    browser.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  @Override
  public void close() {
    browser.quit();
  }
}
