import type { ContractTypes } from "../../../deploy/contracts";
import type { Rotation } from "../../../protocol/crosschain/header";
import { QUORUM_SLOT } from "../../../protocol/crosschain/laneStorage";
import { formatTime } from "../../explain";
import type { Session } from "../../session";
import { TaskError } from "../../taskError";
import type { Home } from "./readHome";
import { retainedNeeded, setOfPreviousKeys } from "./signerSets";

/** A remote gateway's signer sets. */
export interface Remote {
  readonly current: Rotation;
  /** The keys of the last set that was installed normally, with which a restored set is compared. */
  readonly elected: readonly string[];
  readonly minSigners: number;
}

/** Everything from which a restoration is derived. */
export interface Sources {
  readonly home: Home;
  readonly remote: Remote;
  /** The elected keys that can no longer sign. Undefined unless the user has asked for a set of the previous keys. */
  readonly lost: readonly string[] | undefined;
}

/** No function returns the elected epoch, which is in the highest 64 bits of the quorum's first slot. */
const ELECTED_SHIFT = 192n;
const PUBLISH = "Publish a new epoch with qcp:rotate on the home chain, and run this task again.";

export async function readRemote(session: Session, gateway: ContractTypes["Gateway"]): Promise<Remote> {
  const epoch = await gateway.currentEpoch();
  const validUntil = await gateway.epochValidUntil(epoch);
  const signers = [...(await gateway.signersOf(epoch))];
  const slot = await session.provider.getStorage(await gateway.getAddress(), QUORUM_SLOT);
  const elected = [...(await gateway.signersOf(BigInt(slot) >> ELECTED_SHIFT))];
  return { current: { epoch, validUntil, signers }, elected, minSigners: Number(await gateway.MIN_SIGNERS()) };
}

/**
 * Returns every restoration that an earlier run may have derived. The home chain publishes more epochs during the
 * delay, so a scheduled call usually names an older one than the latest.
 */
export function earlierRestorations(sources: Sources): readonly Rotation[] {
  const { epochs } = sources.home;
  const ofPreviousKeys = epochs.flatMap((published) => withPreviousKeys(sources, published) ?? []);
  return [...epochs, ...ofPreviousKeys, sources.remote.current];
}

/**
 * Derives the restoration to schedule: the latest published set if the gateway accepts it, or else a set of the
 * previous keys.
 * @param readyAt The Unix time from which the call could be executed.
 */
export function deriveRestoration(sources: Sources, readyAt: bigint): Rotation {
  const { home, remote, lost } = sources;
  const [latest] = home.epochs;
  if (latest === undefined || latest.validUntil <= readyAt) {
    throw new TaskError(
      `The home chain's latest epoch expires before ${formatTime(readyAt)}, when the delay ends. ${PUBLISH}`,
    );
  }
  if (latest.epoch <= remote.current.epoch) {
    throw new TaskError(
      `The gateway is at epoch ${remote.current.epoch}, and needs a later one than the home chain's ` +
        `${latest.epoch}. ${PUBLISH}`,
    );
  }
  const slashed = slashedKeyOf(home, latest);
  if (slashed !== undefined) throw new TaskError(`Epoch ${latest.epoch} has the slashed key ${slashed}. ${PUBLISH}`);

  const retained = latest.signers.filter((key) => remote.elected.includes(key)).length;
  const needed = retainedNeeded(latest.signers.length, remote.elected.length);
  if (retained >= needed) return latest;
  if (lost === undefined) {
    throw new TaskError(
      `Epoch ${latest.epoch} keeps ${retained} of the gateway's previous keys, but the gateway requires ${needed}. ` +
        "Add --previous-keys to restore those keys instead, and list any that can no longer sign in --lost. They " +
        `are ${remote.elected.join(", ")}.`,
    );
  }
  const restoration = withPreviousKeys(sources, latest);
  if (restoration === undefined) {
    throw new TaskError(
      "Too many of the previous keys are lost or slashed. No set that the gateway accepts has a quorum that can sign.",
    );
  }
  // The validators can rotate the gateway only to an epoch after the restored one.
  if (restoration.epoch >= latest.epoch) {
    throw new TaskError(
      `The previous keys take epoch ${restoration.epoch}, so they need a later one to sign. ${PUBLISH}`,
    );
  }
  return restoration;
}

export function slashedKeyOf({ owners }: Home, { signers }: Rotation): string | undefined {
  return signers.find((key) => owners.get(key)?.isSlashed);
}

/** Returns the previous keys under the gateway's next epoch number, with the expiry of a published epoch. */
function withPreviousKeys({ home: { owners }, remote, lost }: Sources, published: Rotation): Rotation | undefined {
  if (lost === undefined) return undefined;
  const unslashed = remote.elected.filter((key) => owners.get(key)?.isSlashed === false);
  const working = unslashed.filter((key) => !lost.includes(key));
  // A validator with two keys in the set would count twice toward a quorum.
  const present = new Set(working.map((key) => owners.get(key)?.operator));
  const newcomers = published.signers.filter((key) => {
    const owner = owners.get(key);
    return !remote.elected.includes(key) && !present.has(owner?.operator) && owner?.isSlashed === false;
  });
  const idle = unslashed.filter((key) => lost.includes(key));
  const available = { working, lost: idle, newcomers, electedSize: remote.elected.length };
  const signers = setOfPreviousKeys(available, remote.minSigners);
  return signers && { epoch: remote.current.epoch + 1n, validUntil: published.validUntil, signers };
}
