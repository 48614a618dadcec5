import type { Alert } from "../../runtime/declared/alerts";

const LINK = /\[([^\]]+)\]\(([^)]+)\)/g;

/**
 * Returns an alert's instructions as Markdown paragraphs and list items. Each of the four parts begins with its label.
 * @param linkTo Formats a link, whose target is a path from the repository's root or the anchor of another alert.
 */
export function instructionsOf(alert: Alert, linkTo: (text: string, target: string) => string): readonly string[] {
  const parts = { Meaning: alert.meaning, Impact: alert.impact, Diagnosis: alert.diagnosis, Fix: alert.fix };
  const blocks = Object.entries(parts).flatMap(([label, prose]) => {
    const paragraphs = typeof prose === "string" ? [prose] : prose;
    const [first, ...others] = paragraphs;
    return [`**${label}.** ${first}`, ...others];
  });
  return blocks.map((block) => block.replace(LINK, (_, text: string, target: string) => linkTo(text, target)));
}
