import type { DeploymentFile } from "../../deploy/deploymentFile/deploymentFile";
import { lockboxName } from "../../deploy/deploymentFile/lockboxes";
import { showRollup, type RollupStatus } from "../layer2/contract/showRollup";
import { openDeployment } from "../openDeployment";
import { listLanes, showSignerSet, type LaneStatus, type SignerSetStatus } from "../qcp/lanes";
import { showPending, type PendingCalls } from "../role/showPending";
import type { Session } from "../session";
import { openRegistry } from "../validator/registry";
import { showValidators, type ValidatorsStatus } from "../validator/showValidators";
import { showPauses, type Pause } from "./showPauses";
import { showStakes, type Stakes } from "./showStakes";

/** The addresses in a deployment file. */
export interface Addresses {
  readonly contracts: Readonly<Record<string, string>>;
  readonly lockboxes: readonly { readonly symbol: string; readonly address: string }[];
  /** The role members that the deployment appointed. */
  readonly roleMembers: Readonly<Record<string, string | undefined>>;
}

/** A summary of one chain's deployment. The parts that can be undefined exist only on the home chain. */
export interface DeploymentStatus {
  readonly network: string;
  readonly chainId: bigint;
  readonly isHome: boolean;
  readonly addresses: Addresses;
  readonly pauses: readonly Pause[];
  readonly stakes: Stakes | undefined;
  readonly validators: ValidatorsStatus | undefined;
  readonly layer2: RollupStatus | undefined;
  readonly signerSet: SignerSetStatus;
  readonly lanes: readonly LaneStatus[];
  readonly scheduled: PendingCalls;
}

/** Prints a summary of the deployment. The scheduled calls come last, because only they need logs. */
export async function showDeployment(session: Session): Promise<DeploymentStatus> {
  const deployment = await openDeployment(session);
  const { network, chainId } = session;
  const isHome = deployment.validatorRegistry !== undefined;
  session.say(`${network} (chain ${chainId}) is ${isHome ? "the home chain" : "a remote chain"}.`);

  const addresses = showAddresses(section(session, "Addresses"), deployment.deploymentFile);
  const pauses = await showPauses(section(session, "Pauses"), deployment);
  const stakes = isHome ? await showStakes(section(session, "Stakes"), deployment) : undefined;
  const registry = isHome ? await openRegistry(session) : undefined;
  const validators = registry && (await showValidators(section(session, "Validators"), registry));
  const layer2 = deployment.rollup && (await showRollup(section(session, "Layer 2"), deployment.rollup));

  const inLanes = section(session, "Lanes");
  const signerSet = await showSignerSet(inLanes, deployment);
  const lanes = await listLanes(inLanes, deployment);

  const inSchedule = section(session, "Scheduled calls");
  const search = showPending(inSchedule, deployment, false);
  const scheduled = await session.waitFor("the search for scheduled calls in the logs", search);
  if (scheduled.unknown !== undefined) inSchedule.say(`UNKNOWN: ${scheduled.unknown}`);

  return { network, chainId, isHome, addresses, pauses, stakes, validators, layer2, signerSet, lanes, scheduled };
}

/** Prints a heading, and returns a session that indents its lines below it. */
function section(session: Session, heading: string): Session {
  session.say(`\n${heading}`);
  return { ...session, say: (text) => session.say(text.replace(/^/gm, "  ")) };
}

function showAddresses({ say }: Session, { contracts, lockboxes = [], roleMembers }: DeploymentFile): Addresses {
  const contractRows = Object.entries(contracts).map(([name, { address }]) => [name, address] as const);
  const lockboxRows = lockboxes.map((lockbox) => [lockboxName(lockbox), lockbox.address] as const);
  const rows = [...contractRows, ...lockboxRows, ...Object.entries(roleMembers ?? {})];
  const width = Math.max(...rows.map(([name]) => name.length));
  for (const [name, address] of rows) say(`${name.padEnd(width)} ${address}`);
  return {
    contracts: Object.fromEntries(contractRows),
    lockboxes: lockboxes.map(({ symbol, address }) => ({ symbol, address })),
    roleMembers: { ...roleMembers },
  };
}
