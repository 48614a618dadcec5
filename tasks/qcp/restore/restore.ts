import { task } from "hardhat/config";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { Rotation } from "../../../protocol/crosschain/header";
import { formatTime } from "../../explain";
import { openDeployment } from "../../openDeployment";
import { parseAccount, parseChainId } from "../../parseValues";
import {
  actForRole,
  delayOf,
  doneBefore,
  executionWindowOf,
  withRoleParams,
  type RoleArgs,
  type RoleContext,
  type RoleOutcome,
} from "../../role/act";
import { openSession, withExplainedErrors, type Session } from "../../session";
import { TaskError } from "../../taskError";
import type { Call } from "../../transactions/submit";
import { readHome } from "./readHome";
import { deriveRestoration, earlierRestorations, readRemote, slashedKeyOf, type Sources } from "./restorations";
import { showPending } from "../../role/showPending";

interface RestoreArgs extends RoleArgs {
  readonly home: string;
  readonly homeRpc?: string;
  readonly previousKeys?: boolean;
  readonly lost?: string;
}

export type Restored = RoleOutcome & { readonly rotation: Rotation };

/** A call to `restoreEpoch`. */
interface Restoration {
  readonly rotation: Rotation;
  readonly what: string;
  readonly call: Call;
}

withRoleParams(task("qcp:restore", "Restores a remote gateway's expired signer set, with an epoch from the home chain"))
  .addParam("home", "Chain ID of the home chain")
  .addOptionalParam("homeRpc", "Network name or RPC URL of the home chain (default: the network with that chain ID)")
  .addFlag("previousKeys", "Restore the gateway's previous keys if the latest set keeps too few of them")
  .addOptionalParam("lost", "With --previous-keys: the comma-separated signing keys that can no longer sign")
  .setAction(async (args: RestoreArgs, hre): Promise<Restored> => {
    const session = await openSession(hre, args);
    const deployment = await openDeployment(session);
    const context = { session, args, deploymentFile: deployment.deploymentFile };
    return withExplainedErrors(session, async () =>
      restore(context, deployment, await readSources(session, deployment, args)),
    );
  });

async function readSources(session: Session, deployment: DeployedContracts, args: RestoreArgs): Promise<Sources> {
  const { gateway, validatorRegistry } = deployment;
  const chainId = parseChainId("home", args.home);
  if (validatorRegistry !== undefined) {
    throw new TaskError("This is the home chain, whose signer set anyone can renew with qcp:rotate.");
  }
  if (!(await gateway.laneChainIds()).includes(chainId)) {
    throw new TaskError(`--home ${chainId}: this gateway has no lane to that chain. Run qcp:status to list its lanes.`);
  }
  const remote = await readRemote(session, gateway);
  const lost = parseLost(args, remote.elected);
  const { remoteGateway } = await gateway.laneState(chainId);
  const query = { chainId, rpc: args.homeRpc, gateway: remoteGateway, elected: remote.elected };
  return { remote, lost, home: await readHome(session, { ...query, now: await session.time() }) };
}

function parseLost({ previousKeys, lost }: RestoreArgs, elected: readonly string[]): readonly string[] | undefined {
  if (lost === undefined) return previousKeys === true ? [] : undefined;
  if (previousKeys !== true) throw new TaskError("--lost applies only with --previous-keys.");
  const keys = lost.split(",").map((key) => parseAccount("lost", key));
  const unknown = keys.find((key) => !elected.includes(key));
  if (unknown !== undefined) {
    throw new TaskError(`--lost ${unknown}: this is not one of the previous keys, which are ${elected.join(", ")}.`);
  }
  return keys;
}

/** Continues the restoration that an earlier run began, or begins one. */
async function restore(context: RoleContext, deployment: DeployedContracts, sources: Sources): Promise<Restored> {
  const { session, args } = context;
  const { current } = sources.remote;
  const earlier = earlierRestorations(sources).map((rotation) => restorationOf(deployment, rotation));
  for (const restoration of earlier) {
    if (restoration.rotation.epoch <= current.epoch && args.cancel !== true) continue;
    const { readyAt } = await executionWindowOf(context, restoration.what, restoration.call);
    if (readyAt !== 0n) return act(context, sources, restoration);
  }
  if (args.cancel === true) {
    throw new TaskError("No such restoration is scheduled. role:pending prints the command that cancels any other.");
  }

  const now = await session.time();
  if (current.validUntil >= now) {
    for (const { rotation, what, call } of earlier) {
      const done = await doneBefore(context, what, call);
      if (done !== undefined) return { ...done, rotation };
    }
  }
  const readyAt = now + (await delayOf(context, restorationOf(deployment, current).call));
  if (current.validUntil >= readyAt) {
    throw new TaskError(
      `Epoch ${current.epoch} is valid until ${formatTime(current.validUntil)}, so it needs no restoration. The ` +
        "relayers renew it, and so does qcp:rotate.",
    );
  }
  await requireNoneScheduled(session, deployment);
  return act(context, sources, restorationOf(deployment, deriveRestoration(sources, readyAt)));
}

/** A slashing or another `--lost` changes the derived set, and the call with the earlier one would stay executable. */
async function requireNoneScheduled(session: Session, deployment: DeployedContracts): Promise<void> {
  const search = showPending({ ...session, say: () => undefined }, deployment, false);
  const { calls } = await session.waitFor("the search for scheduled calls in the logs", search);
  const other = calls.find(({ what }) => what.startsWith("Gateway.restoreEpoch("));
  if (other === undefined) return;
  throw new TaskError(
    `Another restoration is scheduled: ${other.what}. Check that none of its keys is slashed or lost, and execute it ` +
      `with role:call. Otherwise, cancel it first: ${other.cancel}`,
  );
}

async function act(
  context: RoleContext,
  { home, lost }: Sources,
  { rotation, what, call }: Restoration,
): Promise<Restored> {
  const { session, args } = context;
  if (args.cancel !== true) {
    const slashed = slashedKeyOf(home, rotation);
    if (slashed !== undefined) {
      throw new TaskError(
        `The scheduled epoch ${rotation.epoch} has the key ${slashed}, which has been slashed. Run this task with ` +
          "--cancel, and then again to schedule the latest epoch.",
      );
    }
    if (!home.epochs.includes(rotation)) {
      session.say("caution: announce this set, because it raises the alert UnpublishedSetScheduled");
      for (const key of rotation.signers.filter((each) => home.owners.get(each)?.isRetired && !lost?.includes(each))) {
        session.say(
          `caution: ${key} has been replaced, or its validator has left. Unless it can sign, add it to --lost`,
        );
      }
    }
  }
  return { ...(await actForRole(context, what, call)), rotation };
}

function restorationOf({ gateway }: DeployedContracts, rotation: Rotation): Restoration {
  const { epoch, validUntil, signers } = rotation;
  const data = gateway.interface.encodeFunctionData("restoreEpoch", [{ epoch, validUntil, signers: [...signers] }]);
  const what = `Restore epoch ${epoch}, which expires at ${formatTime(validUntil)}, with the keys ${signers.join(", ")}`;
  return { rotation, what, call: { to: `${gateway.target}`, data } };
}
