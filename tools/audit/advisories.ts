import * as z from "zod";

/** The output of `npm audit --json`. A string in `via` is a dependency that has the advisory. */
const REPORT = z.object({
  vulnerabilities: z.record(
    z.string(),
    z.object({
      nodes: z.array(z.string()),
      via: z.array(z.union([z.string(), z.object({ title: z.string(), url: z.string(), severity: z.string() })])),
    }),
  ),
});

const SERIOUS: readonly string[] = ["high", "critical"];

/**
 * Describes each high or critical advisory of a package that one of `files` belongs to.
 * @param report The parsed output of `npm audit --json`. Anything else, such as an error, throws.
 * @param files Paths relative to the repository, with forward slashes.
 */
export function seriousAdvisories(report: unknown, files: readonly string[]): readonly string[] {
  const folders = new Set(files.map((file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0]));
  return Object.entries(REPORT.parse(report).vulnerabilities)
    .filter(([, { nodes }]) => nodes.some((folder) => folders.has(folder)))
    .flatMap(([name, { via }]) =>
      via
        .filter((advisory) => typeof advisory !== "string")
        .filter(({ severity }) => SERIOUS.includes(severity))
        .map(({ severity, title, url }) => `${name}: ${title} (${severity}, ${url})`),
    );
}
