import { dirname } from "node:path";
import * as z from "zod";
import { DocumentError, parseDocument } from "../../protocol/input/document";
import { FIRST_VERSION, versionOfJson } from "../../protocol/storedVersion";
import { createFolder, nodeFileSystem, replaceFile } from "../../sdk/store/fileSystem";
import { fileProblem, isMissingFile, readUserText } from "../../sdk/store/userFile";
import type { ContractName } from "../contracts";
import { DeploymentError } from "../deploymentError";
import type { ExternalName } from "../applications";
import { deployPath } from "../../runtime/installation";

/** The deployment file's entry for one contract. */
export interface ContractDeployment {
  readonly address: string;
  /** The block in which the contract was created, or one shortly before it. Start reading the contract's logs here. */
  readonly block: number;
  /**
   * The hash of the creation transaction. It is absent if the run that deployed the contract stopped before it could
   * save the hash.
   */
  readonly transaction?: string;
  /** The constructor arguments, with integers as decimal strings. */
  readonly args: readonly unknown[];
  /** The keccak256 hash of the runtime bytecode. */
  readonly codeHash: string;
  /** The compiler version, including its commit hash. */
  readonly compiler?: string;
  /**
   * The Git commit that the contract was built from, followed by `-dirty` if there were uncommitted changes. It is
   * absent if the deployment did not run in a Git checkout.
   */
  readonly commit?: string;
}

/** The deployment file's entry for a lockbox, which makes an existing token bridgeable. */
export interface LockboxDeployment extends ContractDeployment {
  /** The token's symbol. */
  readonly symbol: string;
  readonly args: readonly [
    token: string,
    gateway: string,
    roles: Readonly<Record<string, string>>,
    links: readonly LockboxLinkConfig[],
  ];
}

/**
 * A lockbox's counterpart on another chain, with the initial rate limit on releasing tokens for transfers from that
 * chain.
 */
export interface LockboxLinkConfig {
  /** The counterpart's chain ID, as a decimal string. */
  readonly chainId: string;
  readonly counterpart: string;
  readonly inbound: { readonly capacity: string; readonly window: string };
}

/** The compiler version and Git commit that a contract was built from. */
export type Origin = Pick<ContractDeployment, "compiler" | "commit">;

export interface DeployedLane {
  /** The other chain's ID, as a decimal string. */
  readonly chainId: string;
  readonly gateway: string;
}

/** An event that a contract emitted when one of its settings changed. */
export interface AdminEvent {
  readonly contract: ContractName;
  readonly event: string;
  /** The event's arguments by name, with integers as decimal strings. */
  readonly args: Readonly<Record<string, unknown>>;
}

/** An admin transaction: a change that a role member made after the handover. */
export interface AdminTx {
  readonly transaction: string;
  readonly block: number;
  readonly events: readonly AdminEvent[];
}

/** The contents of a deployment file, `deploy/deployments/<network>.json`, which describes one chain. */
export interface DeploymentFile {
  readonly network: string;
  readonly chainId: number;
  readonly deployer: string;
  /** For a trial, the Unix time of its first deployment run, from which its parameters are derived. */
  readonly trialStart?: number;
  /** A block before the first contract was deployed. The search for unrecorded contracts starts here. */
  readonly begun?: number;
  readonly contracts: Readonly<Partial<Record<ContractName, ContractDeployment>>>;
  /** Third-party contracts, each with the block at which the deployment started using it. */
  readonly external?: Readonly<Partial<Record<ExternalName, Pick<ContractDeployment, "address" | "block">>>>;
  readonly lanes: readonly DeployedLane[];
  readonly lockboxes?: readonly LockboxDeployment[];
  /** True once the deployer has handed over all of its roles. */
  readonly handedOver: boolean;
  /** The accounts that received their roles at the handover. */
  readonly roleMembers?: { readonly multisig: string; readonly guardian: string };
  /** Admin transactions since the handover, in block order. */
  readonly adminTxs?: readonly AdminTx[];
}

/** Stores a deployment file between runs. */
export interface DeploymentStore {
  load(): Promise<DeploymentFile | undefined>;
  save(deploymentFile: DeploymentFile): Promise<void>;
}

export function memoryDeploymentStore(): DeploymentStore {
  let stored: string | undefined;
  return {
    load: () => Promise.resolve(stored === undefined ? undefined : (JSON.parse(stored) as DeploymentFile)),
    save(deploymentFile) {
      stored = JSON.stringify(deploymentFile);
      return Promise.resolve();
    },
  };
}

/** Thrown for a deployment file that is intact, but that only a newer release can read. */
export class NewerDeploymentError extends DeploymentError {}

function parseJson(path: string, text: string): unknown {
  try {
    return parseDocument(text, z.unknown(), "json");
  } catch (cause) {
    if (!(cause instanceof DocumentError)) throw cause;
    const flaw = `The deployment file ${path} is not valid JSON (${cause.message}).`;
    throw new DeploymentError(`${flaw} Correct it, or restore it from version control.`, { cause });
  }
}

function parseDeploymentFile(path: string, text: string): DeploymentFile {
  const version = versionOfJson(text);
  if (version > FIRST_VERSION) {
    throw new NewerDeploymentError(
      `The deployment file ${path} has version ${version}, so a newer release wrote it. It was not changed. Use that release.`,
    );
  }
  const parsed = parseJson(path, text) as DeploymentFile | null;
  if (parsed?.contracts instanceof Object) return parsed;
  throw new DeploymentError(`${path} is not a deployment file. Check the path, or restore it from version control.`);
}

/** Returns a store that replaces the file atomically, so that a crash leaves either the old or the new version. */
export function fileDeploymentStore(path: string, fs = nodeFileSystem): DeploymentStore {
  return {
    async load() {
      let text: string;
      try {
        text = readUserText(path, "document");
      } catch (error) {
        if (isMissingFile(error)) return undefined;
        throw new DeploymentError(`${path}: ${fileProblem(error)}`, { cause: error });
      }
      return parseDeploymentFile(path, text);
    },
    async save(deploymentFile) {
      const text = `${JSON.stringify(deploymentFile, undefined, 2)}\n`;
      await createFolder(fs, dirname(path));
      await replaceFile(fs, path, text, { temporary: `${path}.${process.pid}.tmp` });
    },
  };
}

/** Returns the default path of a network's deployment file. */
export function deploymentFilePath(network: string): string {
  return deployPath("deployments", `${network}.json`);
}

/** Converts constructor arguments to the format of the deployment file. */
export function serializeArgs(args: readonly unknown[]): readonly unknown[] {
  return JSON.parse(
    JSON.stringify(args, (_key, value: unknown) => (typeof value === "bigint" ? value.toString() : value)),
  ) as readonly unknown[];
}
