import { brokenNames, describeBrokenNames } from "./brokenNames";
import { parentOf, type DeclaredName, type Names, type PublicName, type ReleasedNames } from "./publicName";
import { isNewer } from "./upgradeSteps";

/** What a release consists of. */
export interface Release {
  readonly version: string;
  readonly product: Names<DeclaredName>;
  readonly changelog: string;
  /** The text of the handwritten user documentation. */
  readonly documents: string;
}

function publicNamesOf(
  declared: ReadonlyMap<string, DeclaredName>,
  released: ReadonlyMap<string, PublicName>,
  documents: string,
): ReadonlyMap<string, PublicName> {
  const isPublic = ({ text, isRequired, isShown }: DeclaredName): boolean => {
    // A released name stays public when the documents are shortened.
    if (released.has(text)) return true;
    const parent = declared.get(parentOf(text, declared) ?? "");
    if (parent !== undefined && !isPublic(parent)) return false;
    // A required name that the list lacked would count as newly required.
    return isRequired === true || (isShown?.(documents) ?? true);
  };
  return new Map([...declared].filter(([, name]) => isPublic(name)));
}

/**
 * Returns the list for a new release. It has the names that the release's documentation shows, and every name of the
 * previous list that the product still has.
 *
 * @throws If the list is already of this version, or if the release breaks a name without an upgrade step.
 */
export function nextList(previous: ReleasedNames, { version, product, changelog, documents }: Release): ReleasedNames {
  if (!isNewer(version, previous.release)) {
    throw new Error(
      `The names of ${previous.release} are already recorded. Set the next release's version in package.json first.`,
    );
  }
  const broken = brokenNames(previous, product, changelog);
  if (broken.length > 0) throw new Error(describeBrokenNames(broken, previous.release));
  const names = new Map<string, ReadonlyMap<string, PublicName>>();
  for (const [kind, declared] of product) {
    names.set(kind, publicNamesOf(declared, previous.names.get(kind) ?? new Map(), documents));
  }
  return { release: version, names };
}
