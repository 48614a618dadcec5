import { readFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { sha256, type InterfaceAbi } from "ethers";
import { hexToBytes } from "../../protocol/hex";
import { hasFingerprint, type CodeFingerprint } from "../../protocol/releases/codeFingerprint";
import { taskCommand } from "../../runtime/hints";
import { CONTRACT_NAMES, compiledName, sourceOf, type ContractName, type QualifiedName } from "../contracts";
import { DeploymentError } from "../deploymentError";

/** One contract's compiled code, together with everything that a compiler needs to reproduce it. */
export interface Compilation {
  readonly qualifiedName: QualifiedName;
  readonly abi: InterfaceAbi;
  /** The compiler version including its commit hash, such as `0.8.30+commit.73712a01`. */
  readonly compiler: string;
  /**
   * The compiler's standard JSON input, reduced to the sources that this contract depends on. Other sources do not
   * affect its code.
   */
  readonly input: StandardInput;
  /** The runtime bytecode, with zeros in place of immutable values. */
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

/**
 * Caches Hardhat's build info files by path. Each file is several megabytes, and never changes because its name is the
 * hash of the compiler input.
 */
const infos = new Map<string, Promise<BuildInfo>>();

function infoAt(path: string): Promise<BuildInfo> {
  // Drop the syntax trees, which make up most of the file.
  const info =
    infos.get(path) ??
    read<BuildInfo>(path).then(({ input, output: { contracts } }) => ({ input, output: { contracts } }));
  infos.set(path, info);
  info.catch(() => infos.delete(path));
  return info;
}

/** Caches compilations by the path of their build info file and their qualified name. */
const compilations = new Map<string, Compilation>();

/** Returns a function that loads a contract's compilation from the Hardhat artifacts directory `root`. */
export function buildCompilations(root = resolve(__dirname, "../../artifacts")): CompilationSource {
  return async (name) => {
    const [source, contract] = placeOf(name);
    const pointer = join(root, source, `${contract}.dbg.json`);
    const { buildInfo } = await read<{ readonly buildInfo: string }>(pointer);
    const infoPath = resolve(dirname(pointer), buildInfo);
    const key = `${infoPath}:${source}:${contract}`;
    const known = compilations.get(key);
    if (known !== undefined) return known;
    const { input, output } = await infoAt(infoPath);
    const compiled = output.contracts[source]?.[contract];
    if (compiled === undefined) {
      throw new DeploymentError(`${pointer} refers to a build that does not contain ${contract}. Compile again.`);
    }
    const { compiler, sources } = JSON.parse(compiled.metadata) as {
      readonly compiler: { readonly version: string };
      readonly sources: Readonly<Record<string, unknown>>;
    };
    const { object, immutableReferences = {} } = compiled.evm.deployedBytecode;
    const compilation: Compilation = {
      qualifiedName: `${source}:${contract}`,
      abi: compiled.abi,
      compiler: compiler.version,
      input: {
        ...input,
        sources: Object.fromEntries(Object.entries(input.sources).filter(([path]) => path in sources)),
        settings: { ...input.settings, outputSelection: selectionOf(source, contract) },
      },
      deployedBytecode: `0x${object}`,
      immutables: Object.values(immutableReferences).flat(),
    };
    compilations.set(key, compilation);
    return compilation;
  };
}

/** Selects one contract's outputs, which keeps the input below Etherscan's limit of 500,000 characters. */
export function selectionOf(source: string, contract: string): object {
  return { [source]: { [contract]: ["abi", "evm.bytecode", "evm.deployedBytecode", "metadata"] } };
}

/** Returns the path of a contract's source file and the contract's name in that file. */
export function placeOf(name: ContractName | QualifiedName): readonly [string, string] {
  const known = CONTRACT_NAMES.find((each) => each === name);
  if (known !== undefined) return [sourceOf(known), compiledName(known)];
  const colon = name.lastIndexOf(":");
  return [name.slice(0, colon), name.slice(colon + 1)];
}

/** Returns the fingerprint of a compilation's runtime code. */
export function fingerprintOf({ deployedBytecode, immutables }: Compilation): CodeFingerprint {
  const offsets = immutables.map(({ start }) => start).sort((a, b) => a - b);
  return { hash: sha256(hexToBytes(deployedBytecode)), immutables: offsets };
}

/** Returns true if the runtime bytecode `code` matches this compilation, ignoring the values of immutables. */
export function isCodeOf(code: string, compilation: Compilation): boolean {
  return code.length === compilation.deployedBytecode.length && hasFingerprint(code, fingerprintOf(compilation));
}

async function read<Content>(path: string): Promise<Content> {
  try {
    return JSON.parse(await readFile(path, "utf8")) as Content;
  } catch (cause) {
    throw new DeploymentError(`${path} cannot be read. Run \`${taskCommand("compile")} --force\` first.`, { cause });
  }
}
