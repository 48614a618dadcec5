import type { FunctionFragment } from "ethers";
import { interfaceOf, type ContractName, type ContractTypes } from "../../../deploy/contracts";
import { eventsSince } from "../../../deploy/eventLogs";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { descriptionText, type ProposalCall } from "../../../protocol/apps/governance/proposal";
import type { ChainReader } from "../../../sdk/chain/boundContract";
import { GovernanceClient } from "../../../sdk/governance/governanceClient";
import { addressesOf, openDeployment } from "../../openDeployment";
import { formatCall } from "../../role/functions";
import { withExplainedErrors, type Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { TaskError } from "../../taskError";

export type Governor = ContractTypes["StakeGovernor"];
export type Governed = DeployedContracts & { readonly governor: Governor; readonly governance: GovernanceClient };

export interface Proposal {
  readonly id: bigint;
  readonly block: number;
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

/** Reads all proposals from the logs, oldest first. */
export async function proposalsOf(
  session: Session,
  { governance, deploymentFile }: Governed,
): Promise<readonly Proposal[]> {
  const proposals = await withExplainedErrors(session, () =>
    eventsSince(session.provider, deploymentFile.contracts.StakeGovernor?.block ?? 0, (from, to) =>
      governance.proposals(session.provider, from, to),
    ),
  );
  if (proposals === undefined) {
    throw new TaskError(
      "Cannot read proposals, because their calls are stored only in logs and the RPC endpoint of " +
        `${session.network} does not serve logs back to the deployment. Configure another endpoint (see ` +
        ".env.example), or use the /govern page of a site.",
    );
  }
  return proposals.map(({ id, block, calls, description, descriptionHash }) => {
    const text = descriptionText(description).replace(/[^\P{C}\n]/gu, " ");
    return { id, block, calls, text, descriptionHash };
  });
}

/** Finds a proposal by its ID, or by the first digits of its ID. */
export async function findProposal(session: Session, governed: Governed, name: string): Promise<Proposal> {
  const [found, other] = (await proposalsOf(session, governed)).filter(({ id }) => `${id}`.startsWith(name));
  if (found === undefined)
    throw new TaskError(
      `--proposal ${name}: no proposal ID starts with these digits. govern:show lists all proposals.`,
    );
  if (other !== undefined)
    throw new TaskError(`--proposal ${name}: several proposal IDs start with these digits. Enter more digits.`);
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
      if (known !== undefined) return `  ${formatCall(known, call).replace(/\p{C}/gu, " ")}${paying}`;
    } catch {
      // The arguments cannot be decoded, so return the warning below.
    }
    return `  WARNING, a call that cannot be decoded: to ${call.to} with ${call.data}${paying}`;
  });
  return Promise.all(lines).then((all) => all.join("\n"));
}
