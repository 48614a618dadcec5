/** The top-level documents that are copied into the site, and their pages. Both paths start at the repository's root. */
export const PROJECT_PAGES: Readonly<Record<string, string>> = {
  "CHANGELOG.md": "docs/project/changelog.md",
  "CONTRIBUTING.md": "docs/project/contributing.md",
  "SECURITY.md": "docs/project/security.md",
};

/**
 * The alerting rules, which every installation has. A link to one of them has the anchor of the alert's name, such as
 * `#storedown`. On the site, such a link leads to the alert's section of the generated page.
 */
export const ALERTS = { rules: "ops/prometheus/alerts.yml", page: "docs/reference/monitoring/alerts.md" } as const;

/** Returns the text of a page's first heading. */
export const titleOf = (page: string): string => /^# (.+)$/m.exec(page)?.[1]?.replaceAll("`", "") ?? "";

/** Returns a heading's anchor as on GitHub: in lower case, without punctuation, and with hyphens for spaces. */
export function anchorOf(heading: string): string {
  const words = heading.replace(/\[([^\]]*)\]\([^)]*\)/g, "$1").replaceAll("`", "");
  return words
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .replaceAll(" ", "-");
}
