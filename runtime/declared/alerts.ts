/**
 * Markdown, as one paragraph or as a list of paragraphs and list items. A link leads to a path from the repository's
 * root, or to another alert by its name in lowercase, such as `#storedown`.
 */
export type Prose = string | readonly string[];

/** A Prometheus alerting rule, with the instructions for the operator who receives it. */
export interface Alert {
  readonly name: string;
  /** A critical alert needs a response at any hour. Only `Watchdog`, which always fires, has the severity `none`. */
  readonly severity: "critical" | "warning" | "none";
  /** The condition, in PromQL. */
  readonly expression: string;
  /** Time for which the condition must hold, such as `5m`. Without it, the alert fires at once. */
  readonly for?: string;
  /** The notification's title. It is a Prometheus template, so it can contain `{{ $labels.chain }}`. */
  readonly summary: string;
  readonly meaning: Prose;
  readonly impact: Prose;
  readonly diagnosis: Prose;
  readonly fix: Prose;
}
