import type { DeclaredName, Names } from "../../../tools/names/publicName";

/** Returns names of the kind `tasks`. A string stands for a name that is optional and has no position. */
export function namesOf(...given: readonly (string | DeclaredName)[]): Names<DeclaredName> {
  const names = given.map((name) => (typeof name === "string" ? { text: name } : name));
  return new Map([["tasks", new Map(names.map((name) => [name.text, name]))]]);
}

export const required = (text: string): DeclaredName => ({ text, isRequired: true });

/** Returns a changelog whose unreleased entry has these upgrade steps. */
export const changelogWith = (steps: string): string => `# Changelog\n\n## Unreleased\n\n### Upgrade\n\n${steps}\n`;
