package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.process.Patiently;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** The dashboard as a person sees and uses it. */
final class DashboardPage {

  private static final Pattern LEADS = Pattern.compile("Node (\\d+) leads");

  private final ChromeDriver browser;

  /** Slow motion, and whatever else waits for a second or more, is over so much sooner. */
  private int haste = 5;

  DashboardPage(ChromeDriver browser) {
    this.browser = browser;
  }

  /** Leaves the dashboard, so that nobody asks its nodes any more. */
  void leave() {
    browser.get("about:blank");
  }

  /**
   * From now on the page remembers what it shows for a moment only, so that a test need not look at
   * that moment: the headline, the facts, the caption, each member as the ring draws it and with
   * its vote in the table, and the latest line of the history, all in one line; and how many
   * messages of a kind were under way at once. And it is told to make haste.
   */
  private void remember() {
    run(
        """
        const told = window.told = [];
        const most = window.most = {};
        const look = () => {
          const text = (selector) => document.querySelector(selector)?.textContent ?? '';
          const members = [...document.querySelectorAll('#rows tr')].map(({ dataset, cells }) => {
            const { kind } = document.querySelector(`#ring [data-id='${dataset.id}']`).dataset;
            return `${dataset.id} ${kind} ${cells[3].textContent}`;
          });
          const words = ['#headline', '#summary', '#caption', '#history p'].map(text);
          const moment = [...words.slice(0, 3), members.join(', '), words[3]].join(' | ').replaceAll('\\xa0', ' ');
          if (moment !== told.at(-1)) {
            told.push(moment);
          }
          for (const kind of ['question', 'vote']) {
            const count = document.querySelectorAll('.message-' + kind).length;
            most[kind] = Math.max(most[kind] ?? 0, count);
          }
        };
        const everything = { childList: true, characterData: true, subtree: true };
        new MutationObserver(look).observe(document.body, everything);
        look();
        const inTime = window.setTimeout;
        window.setTimeout = (task, ms, ...rest) =>
          inTime(task, ms < 1000 ? ms : ms / arguments[0], ...rest);
        """,
        haste);
  }

  /** Opens it as soon as somebody serves it. */
  void open(String url) {
    await(
        "a page at " + url,
        () -> {
          try {
            browser.get(url);
            return browser.getTitle();
          } catch (WebDriverException refused) {
            return String.valueOf(refused.getMessage());
          }
        },
        title -> title.endsWith("Election"));
    remember();
  }

  // What it says.

  String headline() {
    return text("#headline");
  }

  /** Who leads, as soon as the headline names somebody: it names nobody while answers are late. */
  int leader() {
    return leaderOtherThan(0);
  }

  /** Who leads, as soon as the headline names somebody else. */
  int leaderOtherThan(int before) {
    return namedLeader(await("who leads", this::headline, text -> names(text, before)));
  }

  private static boolean names(String headline, int before) {
    return LEADS.matcher(headline).matches() && namedLeader(headline) != before;
  }

  private static int namedLeader(String headline) {
    return Integer.parseInt(LEADS.matcher(headline).replaceFirst("$1"));
  }

  String summary() {
    return text("#summary");
  }

  String caption() {
    return text("#caption");
  }

  /** Returns every moment that the page has shown since the previous call. */
  List<String> takeTold() {
    return String.valueOf(run("return window.told.splice(0).join('\\n')")).lines().toList();
  }

  /** Waits until the page shows such a moment, or has. */
  void awaitTold(String what, Predicate<String> condition) {
    await(
        what,
        () -> String.valueOf(run("return window.told.join('\\n')")),
        told -> told.lines().anyMatch(condition));
  }

  /** Waits until so many messages of this kind are under way at once, or have been. */
  void awaitUnderWay(String kind, int count) {
    await(
        kind + "s under way",
        () -> String.valueOf(run("return window.most[arguments[0]]", kind)),
        Integer.toString(count)::equals);
  }

  String history() {
    return text("#history");
  }

  String outcome() {
    return text("#control [data-part=outcome]");
  }

  /** The member that is shown with its buttons, and what is to be said of it. */
  String shown() {
    return text("#control");
  }

  /** All that is said of named elections. */
  String elections() {
    return text("#elections");
  }

  /** The groups of partitions: headings, the numbers in the cells, and the workers. */
  String partitions() {
    return text("#partitions");
  }

  String notices() {
    return text("#notices");
  }

  String question() {
    return text("#confirm[open]");
  }

  /** A member's row of the table: everything that stands in it. */
  String row(int id) {
    return text("#rows [data-id='%d']".formatted(id));
  }

  /** How a member is drawn in the ring, such as "leader". */
  String drawnAs(int id) {
    return attribute("#ring [data-id='%d']".formatted(id), "data-kind");
  }

  /** The member that is drawn as the leader; -1 if none is. */
  int drawnLeader() {
    return browser.findElements(By.cssSelector("#ring [data-kind='leader']")).stream()
        .map(leader -> Integer.parseInt(String.valueOf(leader.getDomAttribute("data-id"))))
        .findFirst()
        .orElse(-1);
  }

  int count(String selector) {
    return browser.findElements(By.cssSelector(selector)).size();
  }

  String attribute(String selector, String name) {
    String value = browser.findElement(By.cssSelector(selector)).getDomAttribute(name);
    return value == null ? "" : value;
  }

  /** Text in the document, also where it has been scrolled out of sight. All spaces are plain. */
  String text(String selector) {
    Object text =
        browser.executeScript(
            "return document.querySelector(arguments[0])?.innerText ?? ''", selector);
    return String.valueOf(text).replace('\u00a0', ' ');
  }

  // What is done with it.

  void choose(int member) {
    WebElement row = browser.findElement(By.cssSelector("#rows [data-id='%d']".formatted(member)));
    run("arguments[0].scrollIntoView({ block: 'center' })", row);
    row.click();
    await("node " + member, this::shown, text -> text.startsWith("Node " + member));
  }

  /** A button that is disabled says why when it is pressed. */
  boolean isDisabled(String action) {
    return "true".equals(attribute(button(action), "aria-disabled"));
  }

  /** Does something with the member that is shown. */
  void press(String action) {
    browser.findElement(By.cssSelector(button(action))).click();
  }

  private static String button(String action) {
    return "#control [data-action='%s']".formatted(action);
  }

  /**
   * Does something with this member as soon as it can be done: until then the page says why not.
   */
  void steer(int member, String action) {
    choose(member);
    await(
        action + " of node " + member,
        () -> {
          press(action);
          return count("#confirm[open]") == 0 ? outcome() : "";
        },
        text -> !text.contains("is not possible"));
  }

  /** Fills in the form for a new member, and gives what it says. Enter sends it. */
  String fillInMember(String address) {
    browser.findElement(By.cssSelector("#control [data-part='add']")).click();
    WebElement field = browser.findElement(By.cssSelector("#add-dialog [name='address']"));
    field.clear();
    field.sendKeys(address);
    return text("#add-dialog[open]");
  }

  /** Answers the question whether it is meant, as soon as it is asked. */
  void answer(String yesOrNo) {
    await("a question", () -> "" + count("#confirm[open]"), "1"::equals);
    browser.findElement(By.cssSelector("#confirm [value='%s']".formatted(yesOrNo))).click();
  }

  void searchElections(String beginning) {
    WebElement field = browser.findElement(By.cssSelector("#elections input"));
    field.clear();
    field.sendKeys(beginning);
  }

  /** Turns the page of named elections: back or next. */
  void pressInElections(String button) {
    browser.findElement(By.cssSelector("#elections [data-part='%s']".formatted(button))).click();
  }

  /** Wants to take this name from its leader, as soon as it has one. */
  void release(String name) {
    String button = "#elections [aria-label='Release %s']".formatted(name);
    await(
        "its leader",
        () -> "" + count(button + "[aria-disabled=false]:not([hidden])"),
        "1"::equals);
    browser.findElement(By.cssSelector(button)).click();
  }

  /** The question who asks, if it is asked. */
  String loginQuestion() {
    return text("#login-dialog[open]");
  }

  /** With the keyboard alone, as the form has the focus. */
  void logIn(String name, String secret) {
    await("the form", this::loginQuestion, question -> !question.isEmpty());
    if (focused().equals("Password")) {
      // It knows who it was.
      typeShift(Keys.TAB);
    }
    type("Name", name);
    type(Keys.TAB);
    type("Password", secret);
    type(Keys.ENTER);
  }

  private void type(String field, String text) {
    WebElement focused = browser.switchTo().activeElement();
    assertThat(focused.getAccessibleName()).isEqualTo(field);
    focused.clear();
    focused.sendKeys(text);
  }

  void type(Keys key) {
    browser.switchTo().activeElement().sendKeys(key);
  }

  void typeShift(Keys key) {
    browser.switchTo().activeElement().sendKeys(Keys.chord(Keys.SHIFT, key));
  }

  /** What has the keyboard: the accessible name. */
  String focused() {
    return browser.switchTo().activeElement().getAccessibleName();
  }

  Object run(String script, Object... arguments) {
    return browser.executeScript(script, arguments);
  }

  /** Waits until it says so, and gives its words; what it said last stands in the failure. */
  String await(String what, Supplier<String> said, Predicate<String> condition) {
    return Patiently.await(what)
        .pollInterval(Duration.ofMillis(50))
        .ignoreException(StaleElementReferenceException.class)
        .until(said::get, condition);
  }

  /** Waits until a member's row says all of this. */
  void awaitRow(int id, String... parts) {
    await(
        "the row of node %d with %s".formatted(id, List.of(parts)),
        () -> row(id),
        row -> Stream.of(parts).allMatch(row::contains));
  }

  /** How much of the lease's arc is hidden. */
  String leaseDrawn() {
    return String.valueOf(
        run(
            "return getComputedStyle(document.querySelector("
                + "'#ring [data-kind=leader] .lease')).strokeDashoffset"));
  }

  boolean focusIsVisible() {
    return Boolean.TRUE.equals(
        run(
            """
            const halo = document.activeElement.querySelector('.halo');
            const style = getComputedStyle(halo ?? document.activeElement);
            return halo
              ? style.stroke !== 'none' && parseFloat(style.strokeWidth) >= 4
              : style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) >= 2;
            """));
  }

  /** Whether anything is on its way from one place to another. */
  boolean moves() {
    return Boolean.TRUE.equals(
        run(
            """
            return document.getAnimations()
              .filter((animation) => animation.playState === 'running')
              .some((animation) => {
                const frames = animation.effect.getKeyframes();
                const [first, last] = [frames[0], frames.at(-1)];
                return first.transform !== last.transform
                  || first.strokeDashoffset !== last.strokeDashoffset;
              });
            """));
  }

  /** What is cut off or makes a person scroll to the side. */
  @SuppressWarnings("unchecked")
  List<String> overflowing(int width) {
    return (List<String>)
        run(
            """
            return [...document.querySelectorAll('body *')]
              .filter((element) => !element.closest('.skip, thead, .glyphs'))
              .filter((element) => element.getBoundingClientRect().right > arguments[0] + 0.5
                || element.getBoundingClientRect().left < -0.5)
              .map((element) => element.outerHTML.slice(0, 120));
            """,
            width);
  }

  /** The ordinary words that take two lines, and the buttons that are cut off. */
  @SuppressWarnings("unchecked")
  List<String> broken() {
    return (List<String>)
        run(
            """
            const broken = [];
            const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            for (let text; (text = texts.nextNode()); ) {
              for (const { 0: word, index } of text.data.matchAll(/\\b\\w{2,12}\\b/g)) {
                const range = new Range();
                range.setStart(text, index);
                range.setEnd(text, index + word.length);
                if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) {
                  broken.push(word);
                }
              }
            }
            for (const button of document.querySelectorAll('.card button')) {
              const room = button.closest('.rows, .card').getBoundingClientRect();
              if (button.getBoundingClientRect().right > room.right + 0.5) {
                broken.push(button.textContent);
              }
            }
            return broken;
            """);
  }

  /** Whether all of this element can be seen without scrolling. */
  boolean isOnFirstScreen(String selector) {
    return Boolean.TRUE.equals(
        run(
            """
            const { height, bottom } = document.querySelector(arguments[0]).getBoundingClientRect();
            return height > 0 && bottom + scrollY <= innerHeight;
            """,
            selector));
  }

  /** Every address that the page has loaded something from. */
  @SuppressWarnings("unchecked")
  List<String> loaded() {
    return (List<String>)
        run("return performance.getEntriesByType('resource').map(({ name }) => name)");
  }

  // How it is looked at.

  void size(int width, int height, double scale) {
    browser.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width", width, "height", height, "deviceScaleFactor", scale, "mobile", width < 500));
  }

  /** Sets the browser's preference for the size of text, whose default is 16. */
  void textSize(int pixels) {
    browser.executeCdpCommand("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", pixels)));
  }

  /** Takes the browser off the network, or puts it back. The servers notice nothing. */
  void offline(boolean offline) {
    network(offline, 0);
  }

  /** Lets every new request wait in vain, as if its packets were dropped. */
  void dropPackets() {
    network(false, 600_000);
  }

  private void network(boolean offline, int latencyMillis) {
    browser.executeCdpCommand("Network.enable", Map.of());
    browser.executeCdpCommand(
        "Network.emulateNetworkConditions",
        Map.of(
            "offline",
            offline,
            "latency",
            latencyMillis,
            "downloadThroughput",
            -1,
            "uploadThroughput",
            -1));
  }

  /** Lets the pages that are opened from now on take their time, as for people. */
  void takeTime() {
    haste = 1;
  }

  void prefer(boolean dark, boolean stillness) {
    browser.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(
                Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"),
                Map.of(
                    "name",
                    "prefers-reduced-motion",
                    "value",
                    stillness ? "reduce" : "no-preference"))));
  }

  /** A picture for the documentation, in which every message is halfway. */
  void screenshot(String name) {
    run(
        """
        for (const animation of document.getAnimations()) {
          animation.pause();
          animation.currentTime = animation.effect.getComputedTiming().duration * 0.4;
        }
        """);
    Map<String, Object> picture =
        browser.executeCdpCommand("Page.captureScreenshot", Map.of("format", "png"));
    run("document.getAnimations().forEach((animation) => animation.play())");
    try {
      Files.write(
          Path.of("../docs/images", name + ".png"),
          Base64.getDecoder().decode(String.valueOf(picture.get("data"))));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** What the browser complained of since it was last asked. */
  List<String> complaints() {
    return browser.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(LogEntry::getMessage)
        .toList();
  }
}
