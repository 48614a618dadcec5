import { createHash } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual, promisify } from "node:util";
import { brotliCompress, brotliDecompress, constants } from "node:zlib";
import { IS_PACKAGE, PRODUCT_FOLDER } from "../../runtime/installation";
import { SOLC_VERSION, settingsOf, type CodeSettings } from "../../tools/compiler/settings";
import { buildCompilations, type Compilation, type CompilationSource } from "./compilation";
import { CONTRACT_NAMES, buildArtifacts, sourceOf, type ArtifactSource, type ContractArtifact } from "../contracts";

/**
 * The path of the packed build, a compressed file with the artifacts of every deployable contract. It is committed so
 * that a fresh clone can run a local network without a compiler.
 */
export const PACKED_BUILD = "deploy/contracts.br";

/** A contract that is never deployed. `qsc:lockbox` runs its code in a simulation. */
export const LOCKBOX_TRIAL_CONTRACT = "contracts/qsc/LockboxTrial.sol:LockboxTrial";

/** The contents of the packed build. Source files are identified by the names that the compiler uses for them. */
export interface PackedBuild {
  readonly solc: string;
  /** The SHA-256 hash of every source file that the contracts were compiled from. */
  readonly sources: Readonly<Record<string, string>>;
  /** The compiled contracts, keyed by the source file that defines each one. */
  readonly contracts: Readonly<Record<string, PackedContract>>;
  /** What reproduces and recognizes each contract's code, keyed by the contract's qualified name. */
  readonly compilations: Readonly<Record<string, PackedCompilation>>;
}

/** A compilation that names its source files instead of containing them. */
interface PackedCompilation extends Omit<Compilation, "input"> {
  readonly sources: readonly string[];
}

interface PackedContract extends ContractArtifact {
  readonly settings: CodeSettings;
}

/** The artifacts of the packed build if it matches the current sources, or otherwise the reason why it is stale. */
export type PackedArtifacts =
  | { readonly kind: "current"; readonly artifacts: ArtifactSource }
  | { readonly kind: "stale"; readonly reason: string };

const sha256 = (content: string | Buffer): string => createHash("sha256").update(content).digest("hex");
const byName = <Value>(entries: Iterable<readonly [string, Value]>): Record<string, Value> =>
  Object.fromEntries([...entries].sort(([a], [b]) => (a < b ? -1 : 1)));

/** Serializes a build into the JSON text of the packed build. The same build always produces the same text. */
export async function packBuild(
  artifacts: ArtifactSource = buildArtifacts(),
  compilations: CompilationSource = buildCompilations(),
): Promise<string> {
  const sources = new Map<string, string>();
  const contracts = new Map<string, PackedContract>();
  for (const name of CONTRACT_NAMES) {
    const { abi, bytecode, deployedBytecode = "0x" } = await artifacts(name);
    contracts.set(sourceOf(name), { abi, bytecode, deployedBytecode, settings: settingsOf(sourceOf(name)) });
  }
  const compiled = new Map<string, PackedCompilation>();
  for (const name of [...CONTRACT_NAMES, LOCKBOX_TRIAL_CONTRACT] as const) {
    const { input, immutables, ...compilation } = await compilations(name);
    for (const [source, { content }] of Object.entries(input.sources)) sources.set(source, sha256(content));
    // The compiler's order of the immutables depends on which other files it compiled at the same time.
    const sorted = immutables.toSorted((a, b) => a.start - b.start);
    const names = Object.keys(input.sources).sort();
    compiled.set(compilation.qualifiedName, { ...compilation, immutables: sorted, sources: names });
  }
  const packed: PackedBuild = {
    solc: SOLC_VERSION,
    sources: byName(sources),
    contracts: byName(contracts),
    compilations: byName(compiled),
  };
  return JSON.stringify(packed);
}

/** Reads and decompresses the repository's packed build. Throws if the file is missing or corrupt. */
export async function readPacked(root = PRODUCT_FOLDER): Promise<string> {
  return (await promisify(brotliDecompress)(await readFile(join(root, PACKED_BUILD)))).toString();
}

export async function writePacked(text: string, root = PRODUCT_FOLDER): Promise<void> {
  // Use a compression window that covers the whole text, because contracts have a lot of code in common.
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_SIZE_HINT]: text.length };
  await writeFile(join(root, PACKED_BUILD), await promisify(brotliCompress)(text, { params }));
}

/**
 * Loads the packed build of the repository at `root`. It is reported as stale if it cannot be read, or if a source file
 * or compiler setting has changed since it was written.
 */
export async function packedArtifacts(root = PRODUCT_FOLDER, settings = settingsOf): Promise<PackedArtifacts> {
  try {
    const packed = JSON.parse(await readPacked(root)) as PackedBuild;
    const change = (await changedSource(packed, root)) ?? changedSettings(packed, settings);
    if (change !== undefined) return { kind: "stale", reason: `${change} since ${PACKED_BUILD} was written` };
    return { kind: "current", artifacts: async (name) => packed.contracts[sourceOf(name)] as PackedContract };
  } catch {
    return { kind: "stale", reason: `${PACKED_BUILD} cannot be read` };
  }
}

async function changedSource({ sources }: PackedBuild, root: string): Promise<string | undefined> {
  const hashes = await Promise.all(
    Object.keys(sources).map((source) =>
      readFile(join(root, source.startsWith("@") ? "node_modules" : "", source)).then(sha256, () => undefined),
    ),
  );
  const changed = Object.entries(sources).find(([, hash], index) => hash !== hashes[index]);
  return changed && `${changed[0]} has changed`;
}

function changedSettings({ solc, contracts }: PackedBuild, settings: typeof settingsOf): string | undefined {
  if (solc !== SOLC_VERSION) return "the compiler has changed";
  for (const source of CONTRACT_NAMES.map(sourceOf)) {
    const contract = contracts[source];
    if (contract === undefined) return `${source} was added`;
    if (!isDeepStrictEqual(contract.settings, settings(source))) return `the settings of ${source} have changed`;
  }
  return undefined;
}

/**
 * Returns the artifacts in the packed build, even if the sources have changed since it was written. Throws if the file
 * is missing or corrupt.
 */
export async function lastPacked(root = PRODUCT_FOLDER): Promise<ArtifactSource> {
  const { contracts } = JSON.parse(await readPacked(root)) as PackedBuild;
  return async (name) => contracts[sourceOf(name)] as PackedContract;
}

/**
 * Returns artifacts that match the current sources. Uses the packed build if it is up to date, and otherwise calls
 * `compile` and returns `build`. The npm package always uses the packed build, because packing checks it.
 */
export async function presentArtifacts(
  build: ArtifactSource,
  compile: (reason: string) => Promise<unknown>,
  root = PRODUCT_FOLDER,
): Promise<ArtifactSource> {
  if (IS_PACKAGE) return lastPacked();
  const packed = await packedArtifacts(root);
  if (packed.kind === "current") return packed.artifacts;
  await compile(packed.reason);
  return build;
}
