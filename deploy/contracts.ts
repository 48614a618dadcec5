import { readFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { Contract, Interface, type ContractRunner, type InterfaceAbi } from "ethers";
import { taskCommand } from "../runtime/hints";
import { APPLICATIONS, type ListedApplication } from "./applications";
import type { ContractOf } from "./contractTable";
import { CORE_CONTRACTS } from "./coreContracts";
import { DeploymentError } from "./deploymentError";

type Intersection<Union> = (Union extends unknown ? (each: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;

/** The rows of every contract: the core's, followed by those of the optional applications. */
export type Contracts = typeof CORE_CONTRACTS & Intersection<ListedApplication["contracts"]>;
export type ContractName = keyof Contracts;

/** The TypeChain type of each contract. */
export type ContractTypes = { [Name in ContractName]: ContractOf<Contracts[Name]> };

export const CONTRACTS = Object.assign({}, CORE_CONTRACTS, ...APPLICATIONS.map((app) => app.contracts)) as Contracts;

/** Any contract of the build, as `path:Name`. */
export type QualifiedName = `${string}:${string}`;

export const CONTRACT_NAMES = Object.keys(CONTRACTS) as readonly ContractName[];

/** Returns the name of the contract that a row of the contract table declares. */
export function nameOf(row: object): ContractName {
  const name = CONTRACT_NAMES.find((each) => CONTRACTS[each] === row);
  if (name === undefined) throw new TypeError("This row is not in the contract table.");
  return name;
}

/** The source file, as the compiler names it. */
export function sourceOf(name: ContractName): string {
  return CONTRACTS[name].source;
}

/** Returns a contract's name in Solidity, which is the name of its source file without the extension. */
export function compiledName(name: ContractName): string {
  return basename(sourceOf(name), ".sol");
}

export interface ContractArtifact {
  readonly abi: InterfaceAbi;
  /** Creation code without constructor arguments. */
  readonly bytecode: string;
  /** The runtime bytecode, with zeros in place of immutable values. */
  readonly deployedBytecode?: string;
}

/** Loads a compiled contract by its name. */
export type ArtifactSource = (name: ContractName) => Promise<ContractArtifact>;

/** Returns a function that reads contract artifacts from the build directory, without loading Hardhat. */
export function buildArtifacts(root = resolve(__dirname, "../artifacts")): ArtifactSource {
  const known = new Map<ContractName, Promise<ContractArtifact>>();
  const read = async (name: ContractName): Promise<ContractArtifact> => {
    const file = join(root, sourceOf(name), `${compiledName(name)}.json`);
    try {
      return JSON.parse(await readFile(file, "utf8")) as ContractArtifact;
    } catch (cause) {
      throw new DeploymentError(`${file} cannot be read. Run \`${taskCommand("compile")}\` first.`, { cause });
    }
  };
  return (name) => {
    const artifact = known.get(name) ?? read(name);
    known.set(name, artifact);
    return artifact;
  };
}

/** Caches parsed interfaces by the JSON text of their ABI. */
const INTERFACES = new Map<string, Interface>();
/** Caches them by the ABI object too, because serializing a large ABI on every lookup is slow. */
const INTERFACES_BY_OBJECT = new WeakMap<object, Interface>();

/**
 * Parses an ABI and caches the result. Parsing takes milliseconds, and a deployment needs each interface many times.
 */
export function interfaceOf(abi: InterfaceAbi): Interface {
  if (typeof abi === "string") return parseAbi(abi);
  const known = INTERFACES_BY_OBJECT.get(abi) ?? parseAbi(abi);
  INTERFACES_BY_OBJECT.set(abi, known);
  return known;
}

function parseAbi(abi: InterfaceAbi): Interface {
  const text = JSON.stringify(abi);
  const known = INTERFACES.get(text) ?? new Interface(abi);
  INTERFACES.set(text, known);
  return known;
}

export async function connect<Name extends ContractName>(
  name: Name,
  address: string,
  runner: ContractRunner,
  artifacts: ArtifactSource,
): Promise<ContractTypes[Name]> {
  const { abi } = await artifacts(name);
  return new Contract(address, interfaceOf(abi), runner) as unknown as ContractTypes[Name];
}
