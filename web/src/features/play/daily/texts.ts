import { DAY_MS } from "../../../../../protocol/durations";
import { i18n } from "../../../ui/language";

/** Formats a challenge's day. It is the UTC date, so that players in all time zones call a challenge the same. */
export const dateOf = (day: number): string =>
  new Date(day * DAY_MS).toLocaleDateString(i18n.locale, { day: "numeric", month: "short", timeZone: "UTC" });

export const scoreText = (score: number): string => score.toLocaleString(i18n.locale);
