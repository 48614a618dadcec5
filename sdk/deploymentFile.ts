import * as z from "zod/mini";
import { versionOf } from "../protocol/storedVersion";
import { SdkError } from "./errors";
import { requireKnownVersion } from "./store/knownVersion";

const CONTRACT = z.object({
  address: z.string().check(z.regex(/^0x[0-9a-fA-F]{40}$/)),
  block: z.int().check(z.nonnegative()),
});
const DEPLOYMENT_FILE = z.object({
  chainId: z.int().check(z.positive()),
  contracts: z.record(z.string(), CONTRACT),
  external: z.catch(z.record(z.string(), CONTRACT), {}),
  // A lockbox's first constructor argument is its token.
  lockboxes: z.catch(z.array(z.extend(CONTRACT, { args: z.array(z.unknown()) })), []),
});

/** A contract's entry in a deployment file. */
export interface DeployedContract {
  /** The contract's address. */
  readonly address: string;
  /** The first block that can contain the contract's logs. Start log queries here. */
  readonly block: number;
}

/**
 * The contracts that are deployed on one chain, read from a deployment file.
 *
 * @example
 * ```ts
 * const deployment = DeploymentFile.read(JSON.parse(fileContents));
 * const { address } = deployment.contract("GameEngine");
 * ```
 */
export class DeploymentFile {
  private constructor(
    /** The ID of the chain that the contracts are deployed on. */
    readonly chainId: bigint,
    private readonly contracts: Readonly<Record<string, DeployedContract>>,
    /** The name and address of each contract in the file, including lockboxes, their tokens and external contracts. */
    readonly known: readonly (readonly [name: string, address: string])[],
  ) {}

  /**
   * Validates a deployment file, which `npx hardhat deploy` writes to `deploy/deployments/<network>.json`.
   *
   * @param deploymentFile The file's contents, parsed as JSON.
   * @throws `DEPLOYMENT_MALFORMED` if the value does not have the format of a deployment file, or `DATA_TOO_NEW` if a
   *   newer release wrote it.
   */
  static read(deploymentFile: unknown): DeploymentFile {
    requireKnownVersion("the deployment file", versionOf(deploymentFile));
    const parsed = DEPLOYMENT_FILE.safeParse(deploymentFile);
    if (!parsed.success) throw new SdkError("DEPLOYMENT_MALFORMED", { cause: parsed.error });
    const { chainId, contracts, external, lockboxes } = parsed.data;
    const known = [
      ...Object.entries({ ...contracts, ...external }).map(([name, { address }]) => [name, address] as const),
      ...lockboxes.flatMap(({ address, args }) => Object.entries({ Lockbox: address, token: `${args[0]}` })),
    ];
    return new DeploymentFile(BigInt(chainId), contracts, known);
  }

  /**
   * Looks up a contract by its name, such as `GameEngine` or `Rollup`.
   *
   * @throws `NOT_DEPLOYED` if the file has no contract with this name.
   */
  contract(name: string): DeployedContract {
    const found = this.contracts[name];
    if (found === undefined) throw new SdkError("NOT_DEPLOYED", { context: { name, chainId: this.chainId } });
    return found;
  }
}
