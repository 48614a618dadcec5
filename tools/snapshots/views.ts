import { Interface, dataLength, type JsonFragment } from "ethers";

interface StorageEntry {
  readonly label: string;
  readonly slot: string;
  readonly offset: number;
  readonly type: string;
}

interface StorageLayout {
  readonly storage: readonly StorageEntry[];
  readonly types: Readonly<
    Record<string, { readonly label: string; readonly members?: readonly StorageEntry[] }>
  > | null;
}

export interface Compiled {
  readonly name: string;
  readonly deployedBytecode: string;
  readonly abi: readonly JsonFragment[];
  /** The raw compiler output, which has fields that Hardhat's types omit. */
  readonly output: object;
}

/** Returns the size of the deployed code in bytes. */
export function sizeOf({ deployedBytecode }: Compiled): number {
  return dataLength(deployedBytecode);
}

/** Lists all functions, events and errors with their full signatures. */
export function abiOf({ abi }: Pick<Compiled, "abi">): readonly string[] {
  return Interface.from(abi)
    .fragments.map((fragment) => fragment.format("full"))
    .sort();
}

/** Lists the storage slot and offset of each state variable, including struct members. */
export function layoutOf({ name, output }: Compiled): readonly string[] {
  const { storageLayout } = output as { readonly storageLayout?: StorageLayout };
  if (storageLayout === undefined) throw new Error(`${name} has no storage layout: run npx hardhat compile --force`);
  const types = storageLayout.types ?? {};
  const told = new Set<string>();
  const lines = (entries: readonly StorageEntry[], owner: string): readonly string[] =>
    entries.flatMap(({ label, slot, offset, type }) => [
      `${owner}${slot}:${offset} ${label}: ${types[type]?.label ?? type}`,
      ...membersWithin(type),
    ]);
  // List a struct's members after its first use, even if that use is as a mapping value or an array element.
  const membersWithin = (type: string): readonly string[] =>
    Object.entries(types).flatMap(([key, { label, members }]) => {
      if (members === undefined || told.has(key) || !type.includes(key)) return [];
      told.add(key);
      return lines(members, `${label} `);
    });
  return lines(storageLayout.storage, "");
}
