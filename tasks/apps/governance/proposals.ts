import { MaxUint256, type FunctionFragment } from "ethers";
import { interfaceOf, type ContractName, type ContractTypes } from "../../../deploy/contracts";
import { firstBlockOf } from "../../../deploy/logHistory";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { contentOf, descriptionText, type ProposalCall } from "../../../protocol/apps/governance/proposal";
import type { LogSearch, SearchOptions } from "../../../runtime/chain/logs/logHistory";
import type { ChainReader } from "../../../sdk/chain/boundContract";
import { GovernanceClient } from "../../../sdk/governance/governanceClient";
import { addressesOf, openDeployment } from "../../openDeployment";
import { formatCall } from "../../role/functions";
import { longestDelay } from "../../role/longestDelay";
import { missingLogs, withExplainedErrors, type Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { TaskError } from "../../taskError";

/**
 * Number of leading digits of a proposal ID that the list shows. It is large enough that an attacker cannot find
 * another ID with the same prefix.
 */
export const SHOWN_DIGITS = 32;
/** How often late votes can extend the voting period, as in `StakeGovernor`. */
const MAX_EXTENSIONS = 3n;

export type Governor = ContractTypes["StakeGovernor"];
export type Governed = DeployedContracts & { readonly governor: Governor; readonly governance: GovernanceClient };

export interface Proposal {
  readonly id: bigint;
  readonly calls: readonly ProposalCall[];
  /**
   * The proposal's description. It is untrusted input, so control characters other than line breaks are replaced with
   * spaces.
   */
  readonly text: string;
  readonly descriptionHash: string;
}

export async function openGovernor(session: Session): Promise<Governed> {
  const { governor, ...others } = await openDeployment(session);
  if (governor === undefined) throw missingApplication(session, "governance");
  // A local network uses the pending block, because an idle node's latest block has an old timestamp.
  const blockTag = session.live ? "latest" : "pending";
  const reader: ChainReader = { call: (request) => session.provider.call({ ...request, blockTag }) };
  return { ...others, governor, governance: new GovernanceClient(reader, addressesOf(others.deploymentFile)) };
}

/** Proposals in the order of their creation, and the search that found them. */
interface Proposals extends LogSearch {
  readonly proposals: readonly Proposal[];
}

/** Reads proposals from the logs, which are the only place that has their calls and descriptions. */
async function proposalsIn(session: Session, { governor }: Governed, range: SearchOptions): Promise<Proposals> {
  const topics = [governor.interface.getEvent("ProposalCreated").topicHash];
  const filter = { address: await governor.getAddress(), topics };
  const { history } = session;
  const search = await (range.to === undefined ? history.scan(filter, range) : history.search(filter, range));
  const proposals = search.logs.map(({ data }) => {
    const { calls, description, descriptionHash } = contentOf(data);
    const text = descriptionText(description).replace(/[^\P{C}\n]/gu, " ");
    return { id: BigInt(data.slice(0, 66)), calls, text, descriptionHash };
  });
  return { ...search, proposals };
}

/** Returns the longest time from a proposal's creation until it expires, in seconds. */
async function lifetimeOf(session: Session, governed: Governed): Promise<bigint> {
  const { votingDelaySeconds, votingPeriodSeconds, extensionSeconds, delaySeconds } = await governed.governance.rules();
  const voting = votingDelaySeconds + votingPeriodSeconds + MAX_EXTENSIONS * extensionSeconds;
  const roleDelay = await longestDelay(session, governed);
  // A proposal can wait for one expiry period to be queued, and for another to be executed.
  return (
    voting + (roleDelay > delaySeconds ? roleDelay : delaySeconds) + 2n * (await governed.accessManager.expiration())
  );
}

/** Reads the proposals that are recent enough to still be live, or with `all`, every proposal since the deployment. */
export function proposalsOf(session: Session, governed: Governed, all = false): Promise<Proposals> {
  const search = withExplainedErrors(session, async () => {
    const first = firstBlockOf(governed.deploymentFile, "StakeGovernor");
    if (all) return proposalsIn(session, governed, { from: first });
    const from = await session.history.blockBefore(await lifetimeOf(session, governed), first);
    return proposalsIn(session, governed, { from });
  });
  return session.waitFor("the search for proposals in the logs", search);
}

/** Reads the blocks in which a proposal was created. Returns undefined if `name` is not the full ID of a proposal. */
async function createdWith(session: Session, governed: Governed, name: string): Promise<Proposals | undefined> {
  const snapshot =
    /^\d+$/.test(name) && BigInt(name) <= MaxUint256 ? await governed.governor.proposalSnapshot(name) : 0n;
  if (snapshot === 0n) return undefined;
  const created = snapshot - (await governed.governance.rules()).votingDelaySeconds;
  const { history } = session;
  const { from } = await history.blockAt(created, firstBlockOf(governed.deploymentFile, "StakeGovernor"));
  return proposalsIn(session, governed, { from, to: (await history.blockAt(created + 1n, from)).to - 1n });
}

/** Finds a proposal of any age by its ID, or a recent proposal by the first digits of its ID. */
export async function findProposal(session: Session, governed: Governed, name: string): Promise<Proposal> {
  const reading = withExplainedErrors(session, () => createdWith(session, governed, name));
  const created = await session.waitFor("the search for the proposal in the logs", reading);
  const search = created ?? (await proposalsOf(session, governed));
  const [found, other] = search.proposals.filter(({ id }) => `${id}`.startsWith(name));
  // A short prefix could also match a proposal in the missing logs.
  if (search.failure !== undefined && (found === undefined || name.length < SHOWN_DIGITS)) {
    throw new TaskError(
      `Cannot find the proposal, because ${missingLogs(session, search)}, or use a site's /govern page.`,
    );
  }
  if (found === undefined) {
    throw new TaskError(
      `--proposal ${name}: no proposal ID starts with these digits. An older proposal needs its full ID, which ` +
        "govern:show --all lists.",
    );
  }
  if (other !== undefined) {
    throw new TaskError(`--proposal ${name}: several proposal IDs start with these digits. Enter more digits.`);
  }
  return found;
}

/**
 * Looks up a function of a deployed contract by name or selector. Returns undefined if the contract or function is
 * unknown.
 */
export async function functionOf(session: Session, deploymentFile: DeploymentFile, contract: string, key: string) {
  const address = Object.entries(deploymentFile.contracts).find(([name]) => name === contract)?.[1].address;
  if (address === undefined) return undefined;
  const { fragments } = interfaceOf((await session.artifacts(contract as ContractName)).abi);
  const functions = fragments.filter((each): each is FunctionFragment => each.type === "function");
  const fragment = functions.find(({ name, selector }) => name === key || selector === key);
  return fragment && { contract: contract as ContractName, address, fragment };
}

/** Formats a proposal's calls for display, one per line. A call that cannot be decoded is shown with a warning. */
export function formatCalls(session: Session, deploymentFile: DeploymentFile, calls: readonly ProposalCall[]) {
  const lines = calls.map(async (call) => {
    const [contract = ""] =
      Object.entries(deploymentFile.contracts).find(
        ([, { address }]) => address.toLowerCase() === call.to.toLowerCase(),
      ) ?? [];
    const known = await functionOf(session, deploymentFile, contract, call.data.slice(0, 10));
    const paying = call.value === "0" ? "" : `, paying ${call.value} wei`;
    try {
      if (known !== undefined) return `  ${formatCall(known, call)}${paying}`;
    } catch {
      // The arguments cannot be decoded, so return the warning below.
    }
    return `  WARNING, a call that cannot be decoded: to ${call.to} with ${call.data}${paying}`;
  });
  return Promise.all(lines).then((all) => all.join("\n"));
}
