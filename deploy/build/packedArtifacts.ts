import { createHash } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { isDeepStrictEqual, promisify } from "node:util";
import { brotliCompress, brotliDecompress, constants } from "node:zlib";
import { SOLC_VERSION, settingsOf, type CodeSettings } from "../../tools/compiler/settings";
import { buildCompilations, type CompilationSource } from "./compilation";
import { CONTRACT_NAMES, buildArtifacts, sourceOf, type ArtifactSource, type ContractArtifact } from "../contracts";

/** The build of every deployable contract, committed: a clone runs a local network without a compiler. */
export const PACKED_BUILD = "deploy/contracts.br";

const REPOSITORY = resolve(__dirname, "../..");

/** Content of the file. Sources have the names that the compiler knows. */
interface PackedBuild {
  readonly solc: string;
  /** SHA-256 of each source that any of the contracts was compiled from. */
  readonly sources: Readonly<Record<string, string>>;
  /** By the source that defines it. */
  readonly contracts: Readonly<Record<string, PackedContract>>;
}

interface PackedContract extends ContractArtifact {
  readonly settings: CodeSettings;
}

/** The packed build, or the reason why it is not that of the present sources. */
export type PackedArtifacts =
  | { readonly kind: "current"; readonly artifacts: ArtifactSource }
  | { readonly kind: "stale"; readonly reason: string };

const sha256 = (content: string | Buffer): string => createHash("sha256").update(content).digest("hex");
const byName = <Value>(entries: Iterable<readonly [string, Value]>): Record<string, Value> =>
  Object.fromEntries([...entries].sort(([a], [b]) => (a < b ? -1 : 1)));

/** Content of the file for a build: the same text for the same build. */
export async function packBuild(
  artifacts: ArtifactSource = buildArtifacts(),
  compilations: CompilationSource = buildCompilations(),
): Promise<string> {
  const sources = new Map<string, string>();
  const contracts = new Map<string, PackedContract>();
  for (const name of CONTRACT_NAMES) {
    const { abi, bytecode, deployedBytecode = "0x" } = await artifacts(name);
    contracts.set(sourceOf(name), { abi, bytecode, deployedBytecode, settings: settingsOf(sourceOf(name)) });
    const { input } = await compilations(name);
    for (const [source, { content }] of Object.entries(input.sources)) sources.set(source, sha256(content));
  }
  const packed: PackedBuild = { solc: SOLC_VERSION, sources: byName(sources), contracts: byName(contracts) };
  return JSON.stringify(packed);
}

/** Content of the repository's file; throws where it is missing or damaged. */
export async function readPacked(root = REPOSITORY): Promise<string> {
  return (await promisify(brotliDecompress)(await readFile(join(root, PACKED_BUILD)))).toString();
}

export async function writePacked(text: string, root = REPOSITORY): Promise<void> {
  // A window that holds the whole text: contracts repeat what others have.
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_SIZE_HINT]: text.length };
  await writeFile(join(root, PACKED_BUILD), await promisify(brotliCompress)(text, { params }));
}

/** The packed build of the repository at `root`, where neither a source nor a setting has changed since. */
export async function packedArtifacts(root = REPOSITORY, settings = settingsOf): Promise<PackedArtifacts> {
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

/** Contracts as they were packed, whatever has changed since. Throws where the file is missing or damaged. */
export async function lastPacked(root = REPOSITORY): Promise<ArtifactSource> {
  const { contracts } = JSON.parse(await readPacked(root)) as PackedBuild;
  return async (name) => contracts[sourceOf(name)] as PackedContract;
}

/** Contracts of the present sources: the packed build while it is current, else the build that `compile` makes. */
export async function presentArtifacts(
  build: ArtifactSource,
  compile: (reason: string) => Promise<unknown>,
  root = REPOSITORY,
): Promise<ArtifactSource> {
  const packed = await packedArtifacts(root);
  if (packed.kind === "current") return packed.artifacts;
  await compile(packed.reason);
  return build;
}
