import { parentOf, type DeclaredName, type Names, type PublicName, type ReleasedNames } from "./publicName";
import { namesWithSteps } from "./upgradeSteps";

/** A change that stops a program which follows the released documentation. */
export interface BrokenName {
  readonly kind: string;
  readonly text: string;
  readonly change: "vanished" | "required" | "moved";
}

type Change = Omit<BrokenName, "kind">;
type Released = ReadonlyMap<string, PublicName>;
type Declared = ReadonlyMap<string, DeclaredName>;

/** Lists the released names that are gone, without those that went together with their parent. */
function vanished(released: Released, declared: Declared): readonly Change[] {
  const gone = new Set([...released.keys()].filter((text) => !declared.has(text)));
  const outermost = [...gone].filter((text) => parentOf(text, gone) === undefined);
  return outermost.map((text) => ({ text, change: "vanished" }));
}

function hasBecomeRequired(name: DeclaredName, released: Released, declared: Declared): boolean {
  if (name.isRequired !== true) return false;
  const before = released.get(name.text);
  if (before !== undefined) return before.isRequired !== true;
  // A new task or a new group of settings may require what it likes, because no released program uses it.
  const parent = parentOf(name.text, declared);
  return name.isInSomeForms !== true && (parent === undefined || released.has(parent));
}

function changesOf(released: Released, declared: Declared): readonly Change[] {
  const names = [...declared.values()];
  const required = names.filter((name) => hasBecomeRequired(name, released, declared));
  const moved = names.filter(({ text, position }) => released.has(text) && released.get(text)?.position !== position);
  return [
    ...vanished(released, declared),
    ...required.map(({ text }): Change => ({ text, change: "required" })),
    ...moved.map(({ text }): Change => ({ text, change: "moved" })),
  ];
}

/** Compares a release's names with the product, and returns the breaking changes that have no upgrade step. */
export function brokenNames(list: ReleasedNames, product: Names<DeclaredName>, changelog: string): BrokenName[] {
  const excused = namesWithSteps(changelog, list.release);
  return [...list.names].flatMap(([kind, released]) =>
    changesOf(released, product.get(kind) ?? new Map())
      .filter(({ text }) => !excused.has(text))
      .map((change) => ({ kind, ...change })),
  );
}

const REMEDIES: Readonly<Record<BrokenName["change"], string>> = {
  vanished: "is gone. Keep it working, if need be beside its new name.",
  required: "has become required. Give it a default.",
  moved: "has another position. Keep the order of the arguments.",
};

/** Explains the changes, and what to do about them. */
export function describeBrokenNames(broken: readonly BrokenName[], release: string): string {
  return [
    `These changes break programs that follow the documentation of ${release}:`,
    ...broken.map(({ kind, text, change }) => `- In the ${kind}, \`${text}\` ${REMEDIES[change]}`),
    "If a change is intended, tell users what to do in CHANGELOG.md, under `### Upgrade` in an entry newer than " +
      `${release}, such as \`## Unreleased\`. Write the name there exactly as above, in one code span.`,
    "If only its declaration has moved, update its reader in tools/names/readers. Do not edit the list of names.",
  ].join("\n");
}
