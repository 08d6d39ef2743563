package io.election.member.keys;

import java.util.stream.Stream;

/** The values of {@code election.campaign}. */
public enum CampaignChoice {
  AUTO,
  ALWAYS,
  NEVER;

  /** Reads the key, and refuses any other value. */
  public static CampaignChoice of(Settings keys) {
    return keys.value("election.campaign", CampaignChoice::parse);
  }

  private static CampaignChoice parse(String text) {
    return Stream.of(values())
        .filter(choice -> choice.name().equalsIgnoreCase(text))
        .findAny()
        .orElseThrow(() -> new IllegalArgumentException("write auto, always or never"));
  }
}
