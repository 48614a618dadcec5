import type { Provider, Signer, TransactionReceipt } from "ethers";
import { BalancedSigner } from "./transactions/balancedEndpoint";
import { buildArtifacts, connect, type ArtifactSource, type ContractName, type ContractTypes } from "./contracts";
import { DeploymentError } from "./deploymentError";
import type { Fees } from "./transactions/gasPrice";
import type { DeploymentParameters } from "./parameters";
import type { DeploymentFile, Origin, DeploymentStore } from "./deploymentFile/deploymentFile";
import { awaitPending, sendAndWait, type Sending } from "./transactions/transactions";
import { validateParameters } from "./validateParameters";

/** Progress of a run, reported as it happens. An observer that throws stops the run there; the next run goes on. */
export interface DeploymentEvent {
  readonly step: string;
  /** done: found on the chain, nothing to do. sending → mined → recorded otherwise. */
  readonly phase: "done" | "sending" | "mined" | "recorded";
  readonly transaction?: string;
  readonly gasUsed?: bigint;
  /** Wei. */
  readonly fee?: bigint;
}

export interface DeploymentOptions {
  /** The deployer, connected to the chain. It ends with nothing. */
  readonly signer: Signer;
  readonly parameters: DeploymentParameters;
  readonly deploymentStore: DeploymentStore;
  /** The build's by default. */
  readonly artifacts?: ArtifactSource;
  /** Recorded beside each contract. */
  readonly origin?: (name: ContractName) => Promise<Origin>;
  readonly observe?: (event: DeploymentEvent) => void | Promise<void>;
  /** Gas price that each transaction offers; the signer decides where absent. */
  readonly fees?: () => Promise<Fees>;
}

/** The signer; one that has to wait for more than one block reads as if the endpoint were one node. */
export function deployerOf({ signer, parameters }: Pick<DeploymentOptions, "signer" | "parameters">): Signer {
  return parameters.confirmations > 1 ? BalancedSigner.over(signer, parameters) : signer;
}

/** One run of a deployment: its record, checked against the chain, and its transactions. */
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
    if (provider === null) throw new DeploymentError("the deployer's signer is not connected to a chain");
    const { chainId } = await provider.getNetwork();
    if (chainId !== parameters.chainId) {
      throw new DeploymentError(`the endpoint serves chain ${chainId}, not ${parameters.chainId}: check its URL`);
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
    if (parameters.live) await awaitPending(run.sending());
    return run;
  }

  /** A record of another chain is refused; one of a local chain that has been started anew is dropped. */
  private async checkDeploymentFile(empty: DeploymentFile): Promise<void> {
    const { deploymentFile } = this;
    if (deploymentFile.chainId !== empty.chainId) {
      throw new DeploymentError(
        `the record is of chain ${deploymentFile.chainId}, this is chain ${empty.chainId}: record it under another name`,
      );
    }
    if (Object.keys(deploymentFile.contracts).length === 0) {
      // Another account may have begun, and left nothing to go on with.
      this.deploymentFile = { ...deploymentFile, deployer: this.deployer };
    } else if (deploymentFile.deployer !== this.deployer && !deploymentFile.handedOver) {
      throw new DeploymentError(
        `${deploymentFile.deployer} began this deployment: go on with its key, not ${this.deployer}'s`,
        {
          key: "DEPLOYER_KEY",
        },
      );
    }
    for (const [name, { address }] of Object.entries(deploymentFile.contracts)) {
      if ((await this.provider.getCode(address)) !== "0x") continue;
      if (this.options.parameters.live) {
        throw new DeploymentError(
          `${name} is recorded at ${address}, where this chain has no code: check the endpoint. If the record is of another ` +
            `chain with the same id, such as a rehearsal, remove it`,
        );
      }
      this.deploymentFile = empty;
      return;
    }
  }

  /** @param done Whether a failure does not matter, as somebody else has done the same. */
  async send(
    step: string,
    transaction: { to: string; data: string },
    done: () => Promise<boolean> = () => Promise.resolve(false),
  ): Promise<TransactionReceipt | undefined> {
    await this.observe({ step, phase: "sending" });
    const receipt = await sendAndWait(this.sending(), step, transaction).catch(async (error: unknown) => {
      if (!(await done())) throw error;
      return undefined;
    });
    if (receipt === undefined) return undefined;
    await this.observe({ step, phase: "mined", transaction: receipt.hash, gasUsed: receipt.gasUsed, fee: receipt.fee });
    return receipt;
  }

  private sending(): Sending {
    const { signer, fees, parameters } = this.options;
    const { confirmations, pollMs } = parameters;
    return { signer, provider: this.provider, confirmations, pollMs, ...(fees && { fees }) };
  }

  async contract<Name extends ContractName>(name: Name): Promise<ContractTypes[Name]> {
    const address = this.deploymentFile.contracts[name]?.address;
    if (address === undefined) throw new DeploymentError(`${name} is not deployed yet: deploy the chain first`);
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
