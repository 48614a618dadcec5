import { readFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import type { InterfaceAbi } from "ethers";
import { CONTRACT_NAMES, compiledName, sourceOf, type ContractName, type QualifiedName } from "../contracts";
import { DeploymentError } from "../deploymentError";

/** One contract's code, with all that a compiler needs to make it again. */
export interface Compilation {
  readonly qualifiedName: QualifiedName;
  readonly abi: InterfaceAbi;
  /** With its commit, as in `0.8.30+commit.73712a01`. */
  readonly compiler: string;
  /** Standard JSON with the sources of this contract alone: those of others would change nothing. */
  readonly input: StandardInput;
  /** Code on the chain, immutables zero. */
  readonly deployedBytecode: string;
  readonly immutables: readonly CodeRange[];
}

export interface StandardInput {
  readonly language: string;
  readonly sources: Readonly<Record<string, { readonly content: string }>>;
  readonly settings: Readonly<Record<string, unknown>>;
}

interface CodeRange {
  readonly start: number;
  readonly length: number;
}

interface CompiledOutput {
  readonly abi: InterfaceAbi;
  readonly metadata: string;
  readonly evm: {
    readonly deployedBytecode: {
      readonly object: string;
      readonly immutableReferences?: Readonly<Record<string, readonly CodeRange[]>>;
    };
  };
}

interface BuildInfo {
  readonly input: StandardInput;
  readonly output: { readonly contracts: Readonly<Record<string, Readonly<Record<string, CompiledOutput>>>> };
}

export type CompilationSource = (name: ContractName | QualifiedName) => Promise<Compilation>;

/** Build infos by path. Each has megabytes, and never changes: its name is the hash of its input. */
const infos = new Map<string, Promise<BuildInfo>>();

function infoAt(path: string): Promise<BuildInfo> {
  // Without the syntax trees, which are most of it.
  const info =
    infos.get(path) ??
    read<BuildInfo>(path).then(({ input, output: { contracts } }) => ({ input, output: { contracts } }));
  infos.set(path, info);
  info.catch(() => infos.delete(path));
  return info;
}

/** Compilations of the build. */
export function buildCompilations(root = resolve(__dirname, "../../artifacts")): CompilationSource {
  return async (name) => {
    const [source, contract] = placeOf(name);
    const pointer = join(root, source, `${contract}.dbg.json`);
    const { buildInfo } = await read<{ readonly buildInfo: string }>(pointer);
    const { input, output } = await infoAt(resolve(dirname(pointer), buildInfo));
    const compiled = output.contracts[source]?.[contract];
    if (compiled === undefined)
      throw new DeploymentError(`${pointer} refers to a build that does not contain ${contract}. Compile again.`);
    const { compiler, sources } = JSON.parse(compiled.metadata) as {
      readonly compiler: { readonly version: string };
      readonly sources: Readonly<Record<string, unknown>>;
    };
    const { object, immutableReferences = {} } = compiled.evm.deployedBytecode;
    return {
      qualifiedName: `${source}:${contract}`,
      abi: compiled.abi,
      compiler: compiler.version,
      input: {
        ...input,
        sources: Object.fromEntries(Object.entries(input.sources).filter(([path]) => path in sources)),
      },
      deployedBytecode: `0x${object}`,
      immutables: Object.values(immutableReferences).flat(),
    };
  };
}

/** The source file, and the name in it. */
function placeOf(name: ContractName | QualifiedName): readonly [string, string] {
  const known = CONTRACT_NAMES.find((each) => each === name);
  if (known !== undefined) return [sourceOf(known), compiledName(known)];
  const colon = name.lastIndexOf(":");
  return [name.slice(0, colon), name.slice(colon + 1)];
}

/** True if `code` comes from this compilation, whatever its immutables are. */
export function isCodeOf(code: string, { deployedBytecode, immutables }: Compilation): boolean {
  if (code.length !== deployedBytecode.length) return false;
  const bare = Buffer.from(code.slice(2), "hex");
  for (const { start, length } of immutables) bare.fill(0, start, start + length);
  return `0x${bare.toString("hex")}` === deployedBytecode;
}

async function read<Content>(path: string): Promise<Content> {
  try {
    return JSON.parse(await readFile(path, "utf8")) as Content;
  } catch (cause) {
    throw new DeploymentError(`${path} cannot be read. Run \`npx hardhat compile --force\` first.`, { cause });
  }
}
