import { connect } from "../../deploy/contracts";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { lockboxName } from "../../deploy/deploymentFile/lockboxes";
import { formatTime } from "../explain";
import type { Session } from "../session";

/** Something that is stopped now, or whose stop has been announced. */
export interface Pause {
  readonly kind: "lane" | "lockbox" | "deposits" | "rollup" | "moves" | "contract" | "member";
  readonly description: string;
}

const MAX_TIME = 2n ** 64n - 1n;

/** Prints what is paused. Tokens and games are left out, because the deployment does not list them. */
export async function showPauses(session: Session, deployment: DeployedContracts): Promise<readonly Pause[]> {
  const pauses = [
    ...(await bridgePauses(session, deployment)),
    ...(await rollupPauses(session, deployment)),
    ...(await managerPauses(session, deployment)),
  ];
  for (const { description } of pauses) session.say(description);
  if (pauses.length === 0) session.say("nothing is paused");
  session.say("this does not cover games and tokens; qsc:show shows whether a token is paused");
  return pauses;
}

async function bridgePauses(session: Session, { gateway, deploymentFile }: DeployedContracts): Promise<Pause[]> {
  const pauses: Pause[] = [];
  for (const chainId of await gateway.laneChainIds()) {
    const { paused } = await gateway.laneState(chainId);
    if (paused) pauses.push({ kind: "lane", description: `the lane to chain ${chainId} is paused` });
  }
  for (const lockbox of deploymentFile.lockboxes ?? []) {
    const contract = await connect("Lockbox", lockbox.address, session.provider, session.artifacts);
    if (await contract.paused()) pauses.push({ kind: "lockbox", description: `the ${lockboxName(lockbox)} is paused` });
  }
  return pauses;
}

async function rollupPauses(session: Session, deployment: DeployedContracts): Promise<Pause[]> {
  if (deployment.rollup === undefined) return [];
  const { rollup, vault } = deployment.rollup;
  const pauses: Pause[] = [];
  if ((await rollup.head()).frozen) pauses.push({ kind: "rollup", description: "the rollup is frozen" });
  if (await vault.areDepositsStopped()) pauses.push({ kind: "deposits", description: "layer 2 deposits are stopped" });
  const now = await session.time();
  const halts: Pause[] = [];
  // The contract adds this lag to the time that it is asked about.
  const lag = await rollup.MAX_CLOCK_LAG();
  let halt = await rollup.movesHaltAt(MAX_TIME - lag);
  while (halt.to > now) {
    const description = `layer 2 moves are halted from ${formatTime(halt.from)} until ${formatTime(halt.to)}`;
    halts.unshift({ kind: "moves", description });
    halt = await rollup.movesHaltAt(halt.from - lag - 1n);
  }
  return [...pauses, ...halts];
}

async function managerPauses(session: Session, { accessManager, deploymentFile }: DeployedContracts): Promise<Pause[]> {
  const pauses: Pause[] = [];
  for (const [name, { address }] of Object.entries(deploymentFile.contracts)) {
    if (!(await accessManager.isTargetClosed(address))) continue;
    pauses.push({ kind: "contract", description: `the restricted functions of ${name} are closed` });
  }
  const now = await session.time();
  for (const [name, account] of Object.entries(deploymentFile.roleMembers ?? {})) {
    const until = await accessManager.suspendedUntil(account);
    if (until <= now) continue;
    pauses.push({ kind: "member", description: `the ${name} ${account} is suspended until ${formatTime(until)}` });
  }
  return pauses;
}
