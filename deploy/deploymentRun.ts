import type { Provider, Signer, TransactionReceipt } from "ethers";
import { documentLink } from "../runtime/hints";
import { BalancedSigner } from "./transactions/balancedEndpoint";
import { buildArtifacts, connect, type ArtifactSource, type ContractName, type ContractTypes } from "./contracts";
import { DeploymentError } from "./deploymentError";
import type { Fees } from "../sdk/chain/fees";
import type { DeploymentParameters } from "./parameters";
import type { DeploymentFile, Origin, DeploymentStore } from "./deploymentFile/deploymentFile";
import type { SendOptions } from "../sdk/chain/broadcaster";
import type { Request } from "../sdk/chain/sendAndConfirm";
import type { StepSender } from "../sdk/records/stepSender";
import { sendStep } from "./transactions/transactions";
import { validateParameters } from "./validateParameters";
import { describeMismatch, mismatchOf } from "../protocol/releases/codeMismatch";

/** A progress event. If the observer throws, the run stops, and the next run resumes from that point. */
export interface DeploymentEvent {
  readonly step: string;
  /** `done` means that the step was already on chain. Other steps go through sending, mined and recorded. */
  readonly phase: "done" | "sending" | "mined" | "recorded";
  readonly transaction?: string;
  readonly gasUsed?: bigint;
  /** The fee that the transaction paid, in wei. */
  readonly fee?: bigint;
}

export interface DeploymentOptions {
  /** The deployer's signer, connected to a provider. It has no roles left after the deployment. */
  readonly signer: Signer;
  readonly parameters: DeploymentParameters;
  readonly deploymentStore: DeploymentStore;
  /** Defaults to the artifacts of the current build. */
  readonly artifacts?: ArtifactSource;
  /** Returns the compiler version and Git commit of a contract, which are stored with it in the deployment file. */
  readonly origin?: (name: ContractName) => Promise<Origin>;
  readonly observe?: (event: DeploymentEvent) => void | Promise<void>;
  /** Prints the hash of each transaction as soon as it is sent, each retry, and what a long wait is for. */
  readonly say?: SendOptions["say"];
  /** Returns the gas fees to offer for each transaction. If omitted, the signer chooses them. */
  readonly fees?: () => Promise<Fees>;
  /** The highest gas price of a replacement, in wei. The default is twice a transaction's first price. */
  readonly maxPrice?: bigint;
  /** Set to true to create contracts without simulating them first. A constructor's revert then has no reason. */
  readonly skipsSimulation?: boolean;
  /** Records each transaction while it is in flight. If it is omitted, only the deployment file is written. */
  readonly sender?: StepSender;
  /** Is called in place of the first transaction, and must throw. A dry run finds its next step with it. */
  readonly stopBefore?: (step: string, transaction: { readonly to: string; readonly data: string }) => never;
}

/** Returns the signer. If it needs several confirmations, it is wrapped so that load-balanced reads are consistent. */
export function deployerOf({ signer, parameters }: Pick<DeploymentOptions, "signer" | "parameters">): Signer {
  return parameters.confirmations > 1 ? BalancedSigner.over(signer, parameters) : signer;
}

/** One run of a deployment. It checks the deployment file against the chain and sends the transactions. */
export class Run {
  private constructor(
    readonly options: DeploymentOptions,
    readonly artifacts: ArtifactSource,
    readonly provider: Provider,
    readonly deployer: string,
    public deploymentFile: DeploymentFile,
  ) {}

  static async start(given: DeploymentOptions): Promise<Run> {
    const { parameters, deploymentStore } = given;
    const deployer = await given.signer.getAddress();
    validateParameters(parameters, deployer);
    const options = { ...given, signer: deployerOf(given) };
    const { provider } = options.signer;
    if (provider === null) throw new DeploymentError("The deployer's signer is not connected to a provider.");
    const { chainId } = await provider.getNetwork();
    if (chainId !== parameters.chainId) {
      throw new DeploymentError(
        `The RPC endpoint serves chain ${chainId}, not ${parameters.chainId}. Check the RPC URL.`,
      );
    }
    const empty: DeploymentFile = {
      network: parameters.network,
      chainId: Number(chainId),
      deployer,
      contracts: {},
      lanes: [],
      handedOver: false,
    };
    const deploymentFile = (await deploymentStore.load()) ?? empty;
    const run = new Run(options, options.artifacts ?? buildArtifacts(), provider, deployer, deploymentFile);
    await run.checkDeploymentFile(empty);
    return run;
  }

  /** Throws if the deployment file is for another chain or release. Discards the file of a local chain that was reset. */
  private async checkDeploymentFile(empty: DeploymentFile): Promise<void> {
    const { deploymentFile } = this;
    if (deploymentFile.chainId !== empty.chainId) {
      throw new DeploymentError(
        `The deployment file is for chain ${deploymentFile.chainId}, but this is chain ${empty.chainId}. Use a ` +
          `different deployment file for this chain.`,
      );
    }
    if (Object.keys(deploymentFile.contracts).length === 0) {
      // Another account may have started a deployment without creating anything to resume.
      this.deploymentFile = { ...deploymentFile, deployer: this.deployer };
    } else if (deploymentFile.deployer !== this.deployer && !deploymentFile.handedOver) {
      throw new DeploymentError(
        `This deployment was started by ${deploymentFile.deployer}, but you are using ${this.deployer}. Resume ` +
          `it with the original deployer's key.`,
        {
          key: "DEPLOYER_KEY",
        },
      );
    }
    for (const [name, { address }] of Object.entries(deploymentFile.contracts)) {
      const code = await this.provider.getCode(address);
      // Unknown code is left to `createContracts`, which compares each address with the one that this build would get.
      const mismatch = mismatchOf({ name, address }, code);
      if (mismatch?.release !== undefined) {
        throw new DeploymentError(describeMismatch(mismatch, empty.network, documentLink("docs/concepts/releases.md")));
      }
      if (code !== "0x") continue;
      if (this.options.parameters.live) {
        throw new DeploymentError(
          `The deployment file lists ${name} at ${address}, but that address has no code. Check the RPC URL. ` +
            `If the file belongs to another chain with the same ID, such as a rehearsal, remove it.`,
        );
      }
      this.deploymentFile = empty;
      return;
    }
  }

  /**
   * Sends the transaction of one deployment step, and waits for its confirmations.
   * @param done Returns true if someone else has completed the step, in which case a failure is ignored.
   */
  async send(
    step: string,
    transaction: { to: string; data: string },
    done: () => Promise<boolean> = () => Promise.resolve(false),
  ): Promise<TransactionReceipt | undefined> {
    this.options.stopBefore?.(step, transaction);
    await this.observe({ step, phase: "sending" });
    const receipt = await this.sendAtCurrentFees(step, transaction).catch(async (error: unknown) => {
      if (this.options.sender?.hasStepInFlight === true || !(await done())) throw error;
      return undefined;
    });
    if (receipt === undefined) return undefined;
    await this.observe({ step, phase: "mined", transaction: receipt.hash, gasUsed: receipt.gasUsed, fee: receipt.fee });
    return receipt;
  }

  private async sendAtCurrentFees(step: string, request: Request): Promise<TransactionReceipt> {
    const { signer, sender, say, maxPrice, parameters } = this.options;
    const { confirmations, pollMs } = parameters;
    // The fees are read once, because a later suggestion above the confirmed price must not prevent a replacement.
    const offered = await this.options.fees?.();
    const fees = offered && (async () => offered);
    return sendStep(signer, step, request, { sender, say, fees, maxPrice, confirmations, pollMs });
  }

  async contract<Name extends ContractName>(name: Name): Promise<ContractTypes[Name]> {
    const address = this.deploymentFile.contracts[name]?.address;
    if (address === undefined) throw new DeploymentError(`${name} is not deployed yet. Deploy the contracts first.`);
    return connect(name, address, this.options.signer, this.artifacts);
  }

  async save(deploymentFile: DeploymentFile): Promise<void> {
    await this.options.deploymentStore.save(deploymentFile);
    this.deploymentFile = deploymentFile;
  }

  async observe(event: DeploymentEvent): Promise<void> {
    await this.options.observe?.(event);
  }
}
