import type { Provider } from "ethers";
import { HARDHAT_NETWORK_NAME } from "hardhat/plugins";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { isCodeOf } from "../deploy/build/compilation";
import type { ContractName } from "../deploy/contracts";
import { fileDeploymentStore } from "../deploy/deploymentFile/deploymentFile";
import {
  checkableContracts,
  describeMismatch,
  mismatchOf,
  type CodeMismatch,
  type NamedContract,
} from "../protocol/releases/codeMismatch";
import { documentLink } from "../runtime/hints";
import { TaskError } from "./taskError";
import { isEmergencyCall, isStakeWithdrawal } from "./safetyCalls";
import { compilationsOf } from "./artifacts";

/** The connection through which a task uses a deployment. */
interface Connection {
  readonly hre: HardhatRuntimeEnvironment;
  readonly chainId: bigint;
  readonly provider: Provider;
  readonly deploymentPath: string;
}

/** The parts of a transaction that show which contracts it involves. */
export interface InvolvingCall {
  readonly to: string;
  readonly data: string;
}

/** Checks the code of the deployment's contracts that a task has used, and of no others. */
export class UsedContracts {
  /** The result for each contract that was checked, by its address. */
  private readonly checked = new Map<string, CodeMismatch | undefined>();

  /** @param addresses The lowercase addresses that the task has called or relies on. The task adds to them as it runs. */
  constructor(
    private readonly connection: Connection,
    private readonly addresses: ReadonlySet<string>,
  ) {}

  /**
   * Throws if a contract that the task has used, or that `call` involves, has code that this release cannot serve. It
   * never stops an emergency call, or the withdrawal of a stake from an earlier release.
   */
  async requireServed(call?: InvolvingCall): Promise<void> {
    if (call !== undefined && isEmergencyCall(call.data)) return;
    const isWithdrawal = call !== undefined && isStakeWithdrawal(call.data);
    const mismatch = (await this.mismatches(call)).find(({ release }) => !isWithdrawal || release === undefined);
    if (mismatch !== undefined) throw new TaskError(this.describe(mismatch));
  }

  /** Describes a used contract that this release cannot serve, which may be why the task failed. It never throws. */
  async explainFailure(): Promise<string | undefined> {
    const [mismatch] = await this.mismatches(undefined).catch(() => []);
    return mismatch && this.describe(mismatch);
  }

  private describe(mismatch: CodeMismatch): string {
    return describeMismatch(mismatch, this.connection.hre.network.name, documentLink("docs/concepts/releases.md"));
  }

  private async mismatches(call: InvolvingCall | undefined): Promise<readonly CodeMismatch[]> {
    // An argument can name a contract too, such as the spender of an approval or the target of a scheduled call.
    const involved = `${call?.to} ${call?.data}`.toLowerCase();
    const found: CodeMismatch[] = [];
    for (const contract of await this.deployed()) {
      const address = contract.address.toLowerCase();
      if (!this.addresses.has(address) && !involved.includes(address.slice(2))) continue;
      if (!this.checked.has(address)) this.checked.set(address, await this.check(contract));
      const mismatch = this.checked.get(address);
      if (mismatch !== undefined) found.push(mismatch);
    }
    return found;
  }

  /** A task that needs the deployment file has already reported a missing or unusable one. */
  private async deployed(): Promise<readonly NamedContract[]> {
    const { deploymentPath, chainId } = this.connection;
    const store = fileDeploymentStore(deploymentPath);
    const file = await store.load().catch(() => undefined);
    return file?.chainId === Number(chainId) ? checkableContracts(file) : [];
  }

  private async check(contract: NamedContract): Promise<CodeMismatch | undefined> {
    const { hre, provider } = this.connection;
    const code = await provider.getCode(contract.address);
    const mismatch = mismatchOf(contract, code);
    if (mismatch === undefined || hre.network.name !== HARDHAT_NETWORK_NAME) return mismatch;
    // The in-process chain runs this process's build, which coverage and mutation testing change on purpose.
    const compilation = await compilationsOf(hre)(contract.name as ContractName);
    return isCodeOf(code, compilation) ? undefined : mismatch;
  }
}
