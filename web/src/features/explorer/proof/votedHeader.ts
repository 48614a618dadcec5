import type { RpcHeader } from "../../../../../protocol/proofs/blockHeader";
import { parseKeysInJavaScript, type BlsKeys, type ParseBlsKeys } from "../../../../../protocol/bsc/blsKeys";
import { BscFinality } from "../../../../../protocol/bsc/finality";
import { builtInForks, scheduleOf } from "../../../../../protocol/bsc/forks";
import { byLaterVotes } from "../../../../../sdk/chain/laterVotes";
import { FinalityError, provesNothing } from "../../../../../protocol/bsc/finalityError";
import { isBsc } from "../../../../../protocol/chains";
import type { Anchor } from "../../../../../protocol/api/indexerApi";
import { Lie, Unavailable, check, isFresh, type Prover } from "./proof";
import { t } from "../../../ui/language";

const EPOCHS_AT_ONCE = 4;

type HeaderAt = (number: number) => Promise<RpcHeader>;
type VotedAnchor = Anchor & { readonly votes: NonNullable<Anchor["votes"]> };

/**
 * Returns the header of the anchor block (the block that proofs are checked against), after verifying that the chain's
 * validators finalized it. Verification starts from the validator set stored in this browser if that set is at most
 * five days old. Otherwise, it starts from the set that the server reports.
 */
export async function votedHeader(prover: Prover, anchor: VotedAnchor, headerAt: HeaderAt): Promise<RpcHeader> {
  try {
    return await follow(prover, anchor, headerAt);
  } catch (error) {
    if (!(error instanceof FinalityError)) throw error;
    const text = `On ${anchor.name}, ${error.message}.`;
    if (error.code === "SET_UNKNOWN" || provesNothing(error)) throw new Unavailable(text);
    throw new Lie(error.code === "BLOCK_HASH_MISMATCH" ? "block" : "votes", text);
  }
}

async function follow(
  { trust, now, report }: Prover,
  { chainId, name, block, votes }: VotedAnchor,
  headerAt: HeaderAt,
): Promise<RpcHeader> {
  const schedule = scheduleOf(builtInForks(BigInt(chainId)), isBsc(BigInt(chainId)) ? undefined : votes.epochLength);
  const known = trust.validators[chainId];
  const isRemembered = known !== undefined && isFresh(known, now);
  const { number, hash } = isRemembered ? known : votes;
  const first = await headerAt(number);
  const finality = new BscFinality(first, hash, cachedKeys(), schedule);
  const isCompared = isRemembered && known.isCompared;
  let set = { number, hash, time: Number(first.timestamp), isCompared };
  if (!isFresh(set, now)) {
    throw new Unavailable(
      t("The validator set that the server reported for {name} is more than five days old.", { name }),
    );
  }
  report({ kind: "start", chainId, name, isRemembered, set });
  const withCarrier = (at: number) => Promise.all([headerAt(at), headerAt(at + 2)]);
  while (finality.nextEpoch <= block) {
    const epochs = finality.epochsAhead(EPOCHS_AT_ONCE);
    for (const shown of await Promise.all(epochs.filter((epoch) => epoch <= block).map(withCarrier))) {
      const epoch = Number(shown[0].number);
      if (epoch !== finality.nextEpoch) continue;
      const followed = await byLaterVotes(shown, headerAt, (...proof) => finality.follow(...proof));
      if (finality.epoch === epoch && epoch <= votes.number) {
        set = { number: epoch, hash: followed, time: Number(shown[0].timestamp), isCompared };
      }
    }
    report({
      kind: "progress",
      text: t("Syncing the validators of {name}: block {epoch} of {block}", { name, epoch: finality.epoch, block }),
    });
  }
  check(
    set.number !== votes.number || set.hash === votes.hash,
    "votes",
    t("The validator set that the server reported for {name} does not follow from the one you trusted.", { name }),
  );
  const [header, carrier] = await withCarrier(block);
  await byLaterVotes([header, carrier], headerAt, (...proof) => finality.prove(...proof));
  // Cap the timestamp, because a set dated in the future would never expire.
  trust.validators[chainId] = { ...set, time: Math.min(set.time, now, known?.hash === set.hash ? known.time : now) };
  report({
    kind: "checked",
    text: t("Votes: two thirds of the validators of {name} finalized block {block}.", { name, block }),
  });
  return header;
}

/**
 * Returns a BLS key parser that caches its results, so a validator set that appears in many epochs is parsed only once.
 */
function cachedKeys(): ParseBlsKeys {
  const sets = new Map<string, BlsKeys>();
  return (keys) => {
    const parsed = sets.get(keys.join()) ?? parseKeysInJavaScript(keys);
    sets.set(keys.join(), parsed);
    return parsed;
  };
}
