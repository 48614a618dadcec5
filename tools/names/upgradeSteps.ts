/** Returns true if `version` comes after `release`. A prerelease comes before the version that it leads up to. */
export function isNewer(version: string, release: string): boolean {
  const sortable = (each: string): string => (each.includes("-") ? each : `${each}-z`);
  return sortable(version).localeCompare(sortable(release), "en", { numeric: true }) > 0;
}

function isEntryAfter(entry: string, release: string): boolean {
  const title = /^## (Unreleased\b|\d+\.\d+\.\d+\S*)/.exec(entry)?.[1];
  return title !== undefined && (title === "Unreleased" || isNewer(title, release));
}

/**
 * Returns the names for which the changelog gives an upgrade step after `release`. These are the code spans in the
 * "Upgrade" sections of the newer entries. Only a whole span counts, so `qcp:send --to` names that one flag of that one
 * task.
 */
export function namesWithSteps(changelog: string, release: string): ReadonlySet<string> {
  const entries = changelog.replace(/<!--.*?-->/gs, "").split(/^(?=## )/m);
  const sections = entries
    .filter((entry) => isEntryAfter(entry, release))
    .flatMap((entry) => entry.split(/^(?=### )/m));
  const steps = sections.filter((section) => /^### Upgrade\b/.test(section));
  const spans = steps.flatMap((section) => [...section.matchAll(/(`+)([^`]+)\1/g)]);
  // A span may be wrapped over two lines.
  return new Set(spans.map(([, , span = ""]) => span.trim().replace(/\s+/g, " ")));
}
