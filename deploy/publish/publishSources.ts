import { setTimeout as delay } from "node:timers/promises";
import type { Provider } from "ethers";
import { isCodeOf, type Compilation, type CompilationSource } from "../build/compilation";
import { interfaceOf, type ContractName, type QualifiedName } from "../contracts";
import { DeploymentError } from "../deploymentError";
import type { Explorer, Submission, Verdict } from "./explorer";
import { lockboxName } from "../deploymentFile/lockboxes";
import type { ContractDeployment, DeploymentFile } from "../deploymentFile/deploymentFile";

/** A deployed contract whose source code is to be verified on a block explorer. */
export interface SourceSubject {
  /** The contract's name in reports. It distinguishes contracts that share a source file, such as tokens. */
  readonly name: string;
  readonly contract: ContractName | QualifiedName;
  readonly address: string;
  /** The constructor arguments. They are absent if they could not be found. */
  readonly args?: readonly unknown[];
  /** The Git commit that the contract was built from, if the deployment file has it. */
  readonly commit?: string;
  /** The hash of the creation transaction. It is set when the constructor arguments could not be found. */
  readonly createdBy?: string;
}

/** Lists the contracts and lockboxes in a deployment file, for source verification. */
export function subjectsOf({ contracts, lockboxes = [] }: DeploymentFile): readonly SourceSubject[] {
  const subject = (
    name: string,
    contract: ContractName,
    { address, args, commit }: ContractDeployment,
  ): SourceSubject => {
    return { name, contract, address, args, ...(commit === undefined ? {} : { commit }) };
  };
  return [
    ...(Object.entries(contracts) as [ContractName, ContractDeployment][]).map(([name, each]) =>
      subject(name, name, each),
    ),
    ...lockboxes.map((lockbox) => subject(lockboxName(lockbox), "Lockbox", lockbox)),
  ];
}

export interface PublishOptions {
  readonly provider: Provider;
  readonly subjects: readonly SourceSubject[];
  readonly compilations: CompilationSource;
  readonly explorer: Pick<Explorer, "isVerified" | "submit" | "verdict">;
  /** The maximum number of times to poll the explorer for verification results, `pollMs` milliseconds apart. */
  readonly rounds: number;
  readonly pollMs: number;
  /** Called with a contract's name and new status whenever its verification makes progress. */
  readonly observe?: (name: string, what: string) => void;
}

export interface PublishedSource {
  readonly name: string;
  readonly address: string;
  readonly outcome: "verified" | "already verified" | "failed";
  /** The reason why verification failed. */
  readonly reason?: string;
}

type Concluded = Exclude<Verdict, "pending">;

const STILL_PENDING: Concluded = { outcome: "failed", reason: "still pending: run this again later" };

/** Submits the source of every unverified contract to a block explorer, and waits for the results. */
export async function publishSources(options: PublishOptions): Promise<readonly PublishedSource[]> {
  const { subjects, explorer, rounds, pollMs, observe } = options;
  const verdicts = new Map<string, Concluded>();
  const receipts = new Map<string, string>();
  const conclude = (name: string, verdict: Concluded): void => {
    verdicts.set(name, verdict);
    observe?.(name, verdict.outcome === "failed" ? `failed: ${verdict.reason}` : verdict.outcome);
  };
  for (const subject of subjects) {
    const { name, address } = subject;
    try {
      if (await explorer.isVerified(address)) {
        conclude(name, { outcome: "already verified" });
        continue;
      }
      const sent = await explorer.submit(await submissionOf(options, subject));
      if (sent === undefined) {
        conclude(name, { outcome: "already verified" });
      } else {
        receipts.set(name, sent.receipt);
        observe?.(name, "sent");
      }
    } catch (error) {
      // An error that is caused by a setting, such as a rejected API key, would recur for every contract.
      if (!(error instanceof DeploymentError) || error.key !== undefined) throw error;
      conclude(name, { outcome: "failed", reason: error.message });
    }
  }
  for (let round = 0; round < rounds && receipts.size > 0; round++) {
    await delay(pollMs);
    for (const [name, receipt] of receipts) {
      const verdict = await explorer.verdict(receipt);
      if (verdict === "pending") continue;
      receipts.delete(name);
      conclude(name, verdict);
    }
  }
  return subjects.map(({ name, address }): PublishedSource => {
    const verdict = verdicts.get(name);
    if (verdict === undefined) return { name, address, ...STILL_PENDING };
    return { name, address, ...verdict };
  });
}

/**
 * Builds a contract's verification request. Throws if the current build does not match the code on chain, because the
 * explorer would only report a failure without the cause.
 */
async function submissionOf(
  { provider, compilations }: PublishOptions,
  { contract, address, args, commit, createdBy }: SourceSubject,
): Promise<Submission> {
  if (args === undefined) {
    throw new DeploymentError(
      `Transaction ${createdBy} does not contain the constructor arguments of ${address}. Verify this ` +
        `contract manually.`,
    );
  }
  const compilation: Compilation = await compilations(contract);
  if (!isCodeOf(await provider.getCode(address), compilation)) {
    const from = commit === undefined ? "the commit that was deployed" : `commit ${commit}`;
    throw new DeploymentError(
      `The code at ${address} does not match this build. Check out ${from}, then run the command again.`,
    );
  }
  const { abi, qualifiedName, compiler, input } = compilation;
  return { address, qualifiedName, compiler, input, constructorArgs: interfaceOf(abi).encodeDeploy([...args]) };
}
