import { keccak256, type Provider, type Signer, type TransactionReceipt } from "ethers";
import { missingWires, missingGrants, rollupSetup, type Setup } from "./setupCalls";
import { BalancedSigner } from "./transactions/balancedEndpoint";
import {
  buildArtifacts,
  connect,
  interfaceOf,
  type ArtifactSource,
  type ContractName,
  type ContractTypes,
} from "./contracts";
import { create2Address, create2Call, ensureCreate2Proxy, saltOf, joinHex } from "./transactions/create2";
import { creationsOf } from "./creations";
import { DeploymentError } from "./deploymentError";
import { connectContracts, type DeployedContracts } from "./record/deployedContracts";
import { checkExternal } from "./record/external";
import type { Fees } from "./transactions/gasPrice";
import type { DeploymentParameters } from "./parameters";
import { NO_FEES, type LaneParameters } from "./parameters/lanes";
import {
  recordableArgs,
  type ContractRecord,
  type DeploymentRecord,
  type Origin,
  type Recorder,
} from "./record/record";
import { revertData } from "../protocol/revertData";
import { ADMIN_ROLE, CONTRACT_ROLES, ROLES } from "./roles/roles";
import { awaitPending, sendAndWait, type Sending } from "./transactions/transactions";
import { SAMPLE_CALL_GAS } from "../protocol/game/sampleCallGas";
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
  readonly recorder: Recorder;
  /** The build's by default. */
  readonly artifacts?: ArtifactSource;
  /** Recorded beside each contract. */
  readonly origin?: (name: ContractName) => Promise<Origin>;
  readonly observe?: (event: DeploymentEvent) => void | Promise<void>;
  /** Gas price that each transaction offers; the signer decides where absent. */
  readonly fees?: () => Promise<Fees>;
}

export interface Deployment extends DeployedContracts {
  readonly parameters: DeploymentParameters;
}

/** Creates the contracts and gives them the roles that they hold; those of accounts wait for `handOver`. */
export async function deployChain(options: DeploymentOptions): Promise<Deployment> {
  const run = await Run.start(options);
  await run.createContracts();
  await run.recordExternal();
  await run.approveBudget();
  await run.grantContractRoles();
  return run.deployment();
}

/** Opens a lane, as the deployer before its hand-over. */
export async function openLane(options: DeploymentOptions, lane: LaneParameters): Promise<Deployment> {
  const run = await Run.start(options);
  await run.openLane(lane);
  return run.deployment();
}

/** Gives the rest away in one transaction: layer 2 to its sequencer, every account its roles; then the deployer holds nothing. */
export async function handOver(options: DeploymentOptions): Promise<Deployment> {
  const run = await Run.start(options);
  await run.handOver();
  return run.deployment();
}

/** The whole deployment of one chain: contracts, roles, the parameters' lanes, hand-over. */
export async function deploy(given: DeploymentOptions): Promise<Deployment> {
  const options = { ...given, signer: deployerOf(given) };
  await deployChain(options);
  for (const lane of options.parameters.lanes) await openLane(options, lane);
  return handOver(options);
}

/** The signer; one that has to wait for more than one block reads as if the endpoint were one node. */
export function deployerOf({ signer, parameters }: Pick<DeploymentOptions, "signer" | "parameters">): Signer {
  return parameters.confirmations > 1 ? BalancedSigner.over(signer, parameters) : signer;
}

class Run {
  private constructor(
    private readonly options: DeploymentOptions,
    private readonly artifacts: ArtifactSource,
    private readonly provider: Provider,
    private readonly deployer: string,
    private record: DeploymentRecord,
  ) {}

  static async start(given: DeploymentOptions): Promise<Run> {
    const { parameters, recorder } = given;
    const deployer = await given.signer.getAddress();
    validateParameters(parameters, deployer);
    const options = { ...given, signer: deployerOf(given) };
    const { provider } = options.signer;
    if (provider === null) throw new DeploymentError("the deployer's signer is not connected to a chain");
    const { chainId } = await provider.getNetwork();
    if (chainId !== parameters.chainId) {
      throw new DeploymentError(`the endpoint serves chain ${chainId}, not ${parameters.chainId}: check its URL`);
    }
    const empty: DeploymentRecord = {
      network: parameters.network,
      chainId: Number(chainId),
      deployer,
      contracts: {},
      lanes: [],
      handedOver: false,
    };
    const record = (await recorder.load()) ?? empty;
    const run = new Run(options, options.artifacts ?? buildArtifacts(), provider, deployer, record);
    await run.checkRecord(empty);
    if (parameters.live) await awaitPending(run.sending());
    return run;
  }

  async deployment(): Promise<Deployment> {
    const { parameters, signer } = this.options;
    return { parameters, ...(await connectContracts(this.record, signer, this.artifacts)) };
  }

  async recordExternal(): Promise<void> {
    const { external: before = {} } = this.record;
    const external = await checkExternal(this.provider, this.options.parameters.commerce, before);
    if (JSON.stringify(external) !== JSON.stringify(before)) await this.save({ ...this.record, external });
  }

  async createContracts(): Promise<void> {
    const { parameters } = this.options;
    const creations = creationsOf(parameters, this.deployer, this.artifacts);

    let hasProxy = false;
    const addresses: Partial<Record<ContractName, string>> = {};
    for (const { name, args } of creations) {
      // `World` takes a game's number too, and a local chain's samples are to be the first games.
      if (name === "World") await this.registerSamples();
      const values = await args(addresses);
      const initCode = await this.initCode(name, values);
      const address = create2Address(saltOf(parameters.salt, this.deployer, name), initCode);
      addresses[name] = address;
      const recorded = this.record.contracts[name];
      if (recorded !== undefined && recorded.address !== address) {
        const changed = await this.changedArguments(name, recorded.args, values);
        throw new DeploymentError(
          `${name} is recorded at ${recorded.address}, but the present parameters, code and deployer lead to ${address}` +
            `${changed.map((each) => `, ${each}`).join("")}: restore them, or set DEPLOYMENT_SALT and remove the record to ` +
            "deploy a second time",
        );
      }
      if (recorded !== undefined) {
        await this.observe({ step: `create ${name}`, phase: "done" });
        continue;
      }
      if (!hasProxy) await ensureCreate2Proxy(this.options.signer, this.provider, parameters.live);
      hasProxy = true;
      await this.create(name, address, values, initCode);
    }
  }

  /** Lists the constructor arguments whose recorded values differ from those of the parameters now. */
  private async changedArguments(
    name: ContractName,
    recorded: readonly unknown[],
    values: readonly unknown[],
  ): Promise<readonly string[]> {
    const { inputs } = interfaceOf((await this.artifacts(name)).abi).deploy;
    const [before, now] = [recorded, recordableArgs(values)].map((args) => args.map((arg) => JSON.stringify(arg)));
    return inputs.flatMap(({ name: argument }, i) =>
      before?.[i] === now?.[i] ? [] : [`created with ${argument} ${before?.[i]} and not ${now?.[i]}`],
    );
  }

  async grantContractRoles(): Promise<void> {
    const step = "roles";
    const setup = await this.setup();
    const calls = [...(await missingWires(setup)), ...(await missingGrants(setup, CONTRACT_ROLES))];
    if (calls.length === 0) return this.observe({ step, phase: "done" });
    await this.requireAdmin(step);
    await this.multicall(step, calls);
  }

  /** Lets the release schedule take its budget from the ecosystem's vault, while that is still the deployer's to decide. */
  async approveBudget(): Promise<void> {
    const { token } = this.options.parameters;
    if (token === undefined) return;
    const step = "release budget";
    const [vault, cos, schedule] = [
      await this.contract("EcosystemVault"),
      await this.contract("COSToken"),
      await this.contract("ReleaseSchedule"),
    ];
    const manager = await this.contract("AccessManager");
    const { selector } = vault.interface.getFunction("approve");
    const role = await manager.getTargetFunctionRole(await vault.getAddress(), selector);
    const due = token.release.budget - (await schedule.released());
    if (role !== ADMIN_ROLE || (await cos.allowance(vault, schedule)) === due) {
      return this.observe({ step, phase: "done" });
    }
    await this.requireAdmin(step);
    const args = [await cos.getAddress(), await schedule.getAddress(), due] as const;
    const data = vault.interface.encodeFunctionData("approve", [...args]);
    await this.send(step, { to: await vault.getAddress(), data });
  }

  /** Registers the sample games of a local chain: the deployer is their developer, which is no role. */
  private async registerSamples(): Promise<void> {
    for (const [index, name] of (this.options.parameters.games?.samples ?? []).entries()) {
      const step = `register ${name}`;
      const registry = await this.contract("GameRegistry");
      if ((await registry.gameCount()) > index) {
        await this.observe({ step, phase: "done" });
        continue;
      }
      const rules = this.record.contracts[name]?.address ?? "";
      const uri = `data:application/json,${encodeURIComponent(JSON.stringify({ name }))}`;
      const gas = SAMPLE_CALL_GAS[name];
      const data = registry.interface.encodeFunctionData("registerGame", [rules, 0, gas, uri, index + 1]);
      await this.send(step, { to: await registry.getAddress(), data });
    }
  }

  async openLane(lane: LaneParameters): Promise<void> {
    const step = `lane ${lane.chainId}`;
    const gateway = await this.contract("Gateway");
    const open = await gateway.laneChainIds();
    if (open.includes(lane.chainId)) {
      const { remoteGateway } = await gateway.laneState(lane.chainId);
      if (remoteGateway !== lane.gateway) {
        throw new DeploymentError(
          `the lane to chain ${lane.chainId} leads to ${remoteGateway} for good, not to ${lane.gateway}`,
          { key: "LANES" },
        );
      }
    } else {
      await this.requireAdmin(step);
      const data = gateway.interface.encodeFunctionData("addLane", [lane.chainId, lane.gateway, lane.limits]);
      await this.send(step, { to: await gateway.getAddress(), data });
    }
    if (!this.record.lanes.some((known) => known.chainId === lane.chainId.toString())) {
      const added = { chainId: lane.chainId.toString(), gateway: lane.gateway };
      await this.save({ ...this.record, lanes: [...this.record.lanes, added] });
      await this.observe({ step, phase: "recorded" });
    } else {
      await this.observe({ step, phase: "done" });
    }
    await this.setFees(lane);
  }

  /** A lane opens without fees; once the multisig has it, they are the multisig's. */
  private async setFees({ chainId, fees = NO_FEES }: LaneParameters): Promise<void> {
    if (this.record.handedOver) return;
    const gateway = await this.contract("Gateway");
    const { base, perGas, perByte } = await gateway.laneFees(chainId);
    if (base === fees.base && perGas === fees.perGas && perByte === fees.perByte) return;
    const step = `fees of lane ${chainId}`;
    await this.requireAdmin(step);
    const data = gateway.interface.encodeFunctionData("setFees", [chainId, fees]);
    await this.send(step, { to: await gateway.getAddress(), data });
  }

  async handOver(): Promise<void> {
    const step = "hand over";
    const manager = await this.contract("AccessManager");
    const [isAdmin] = await manager.hasRole(ADMIN_ROLE, this.deployer);
    if (isAdmin) {
      const renounce = manager.interface.encodeFunctionData("renounceRole", [ADMIN_ROLE, this.deployer]);
      const setup = await this.setup();
      // Layer 2 first: its functions are the admin's until they get their role.
      const calls = [...(await missingWires(setup)), ...(await rollupSetup(setup))];
      await this.multicall(step, [...calls, ...(await missingGrants(setup, ROLES)), renounce]);
    } else {
      await this.observe({ step, phase: "done" });
    }
    if (!this.record.handedOver) {
      const { multisig, guardian } = this.options.parameters;
      await this.save({ ...this.record, handedOver: true, holders: { multisig, guardian } });
      await this.observe({ step, phase: "recorded" });
    }
  }

  /** A record of another chain is refused; one of a local chain that has been started anew is dropped. */
  private async checkRecord(empty: DeploymentRecord): Promise<void> {
    const { record } = this;
    if (record.chainId !== empty.chainId) {
      throw new DeploymentError(
        `the record is of chain ${record.chainId}, this is chain ${empty.chainId}: record it under another name`,
      );
    }
    if (Object.keys(record.contracts).length === 0) {
      // Another account may have begun, and left nothing to go on with.
      this.record = { ...record, deployer: this.deployer };
    } else if (record.deployer !== this.deployer && !record.handedOver) {
      throw new DeploymentError(
        `${record.deployer} began this deployment: go on with its key, not ${this.deployer}'s`,
        {
          key: "DEPLOYER_KEY",
        },
      );
    }
    for (const [name, { address }] of Object.entries(record.contracts)) {
      if ((await this.provider.getCode(address)) !== "0x") continue;
      if (this.options.parameters.live) {
        throw new DeploymentError(
          `${name} is recorded at ${address}, where this chain has no code: check the endpoint. If the record is of another ` +
            `chain with the same id, such as a rehearsal, remove it`,
        );
      }
      this.record = empty;
      return;
    }
  }

  private async create(name: ContractName, address: string, args: readonly unknown[], initCode: string): Promise<void> {
    const step = `create ${name}`;
    const { parameters } = this.options;
    let receipt: TransactionReceipt | undefined;
    if ((await this.provider.getCode(address)) === "0x") {
      await this.begin();
      await this.rehearse(name, initCode);
      const call = create2Call(saltOf(parameters.salt, this.deployer, name), initCode);
      // Another run of this deployment may be faster: the code at this address can be no other.
      receipt = await this.send(step, call, async () => (await this.provider.getCode(address)) !== "0x");
    }
    const code = await this.provider.getCode(address);
    if (code === "0x") throw new DeploymentError(`${name} was not created at ${address}: see ${receipt?.hash}`);
    const created: ContractRecord = {
      address,
      block: receipt?.blockNumber ?? (await this.creationBlock(address)),
      ...(receipt === undefined ? {} : { transaction: receipt.hash }),
      args: recordableArgs(args),
      codeHash: keccak256(code),
      ...(await this.options.origin?.(name)),
    };
    await this.save({ ...this.record, contracts: { ...this.record.contracts, [name]: created } });
    await this.observe({ step, phase: "recorded" });
  }

  /** Remembers before the first transaction from when on to look for what an interrupted run created. */
  private async begin(): Promise<void> {
    const { begun, contracts } = this.record;
    if (begun !== undefined || Object.keys(contracts).length > 0) return;
    await this.save({ ...this.record, begun: await this.provider.getBlockNumber() });
  }

  /** The proxy hides why a constructor reverts; a call without a recipient shows it. */
  private async rehearse(name: ContractName, initCode: string): Promise<void> {
    try {
      await this.provider.call({ from: this.deployer, data: initCode });
    } catch (cause) {
      const data = revertData(cause);
      const { abi } = await this.artifacts(name);
      const known = data === undefined ? null : interfaceOf(abi).parseError(data);
      const reason = known === null ? (cause as Error).message : `${known.name}(${known.args.join(", ")})`;
      throw new DeploymentError(`the constructor of ${name} refuses its parameters: ${reason}`, { cause });
    }
  }

  /**
   * First block with code at `address`, by bisection: for a creation that was not recorded. Where the endpoint keeps no state
   * that old, as public ones of BSC, the block of what was created before it.
   */
  private async creationBlock(address: string): Promise<number> {
    const { begun, contracts } = this.record;
    const known = [begun, ...Object.values(contracts).map(({ block }) => block)].filter((block) => block !== undefined);
    const floor = known.length === 0 ? undefined : Math.max(...known);
    let [without, has] = [(floor ?? 0) - 1, await this.provider.getBlockNumber()];
    try {
      while (has - without > 1) {
        const middle = Math.floor((without + has) / 2);
        if ((await this.provider.getCode(address, middle)) === "0x") without = middle;
        else has = middle;
      }
    } catch {
      if (floor !== undefined) return floor;
      // The endpoint keeps no old state: where it began to be missing is a lower bound only of what it can serve.
      throw new DeploymentError(
        `${address} exists, but its creation block is not in reach of this endpoint: restore the record, or use an ` +
          "endpoint that keeps old state",
      );
    }
    return has;
  }

  private async setup(): Promise<Setup> {
    return { ...(await this.deployment()), provider: this.provider, artifacts: this.artifacts };
  }

  private async requireAdmin(step: string): Promise<void> {
    const manager = await this.contract("AccessManager");
    const [isAdmin, delay] = await manager.hasRole(ADMIN_ROLE, this.deployer);
    if (isAdmin && delay === 0n) return;
    throw new DeploymentError(
      `${step}: the deployment is handed over, ${this.deployer} may not do this any more: the multisig ` +
        `${this.options.parameters.multisig} can (for a lane, see \`npx hardhat qcp:add-lane\`)`,
    );
  }

  private async multicall(step: string, calls: readonly string[]): Promise<void> {
    const manager = await this.contract("AccessManager");
    const data = manager.interface.encodeFunctionData("multicall", [[...calls]]);
    await this.send(step, { to: await manager.getAddress(), data });
  }

  /** @param done Whether a failure does not matter, as somebody else has done the same. */
  private async send(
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

  private async contract<Name extends ContractName>(name: Name): Promise<ContractTypes[Name]> {
    const address = this.record.contracts[name]?.address;
    if (address === undefined) throw new DeploymentError(`${name} is not deployed yet: deploy the chain first`);
    return connect(name, address, this.options.signer, this.artifacts);
  }

  private async initCode(name: ContractName, args: readonly unknown[]): Promise<string> {
    const { abi, bytecode } = await this.artifacts(name);
    return joinHex(bytecode, interfaceOf(abi).encodeDeploy(args));
  }

  private async save(record: DeploymentRecord): Promise<void> {
    await this.options.recorder.save(record);
    this.record = record;
  }

  private async observe(event: DeploymentEvent): Promise<void> {
    await this.options.observe?.(event);
  }
}
