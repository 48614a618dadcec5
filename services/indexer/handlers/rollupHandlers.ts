import type { RollupAbi } from "../../../protocol/abi/rollup";
import type { RollupVaultAbi } from "../../../protocol/abi/rollupVault";
import { ONLY, collectionId } from "../entities";
import type { Handlers, Occurrence } from "./handler";

const claim = ({ changes, text, place }: Occurrence<"leaf">): void => changes.set("claim", text("leaf"), place);

/** Handlers of the rollup and its vault. */
export const ROLLUP_HANDLERS: Handlers<RollupAbi | RollupVaultAbi> = {
  BatchPosted: ({ subjects, text }) => subjects.push(`batch:${text("number")}`),
  BatchCertified({ changes, text, number, place }) {
    changes.update("certified", text("batchHash"), (first) => first ?? { ...place, epoch: number("epoch") });
  },
  FraudProven: ({ changes, key, number }) => changes.set("fraud", key, number("number")),
  RollupFrozen: ({ changes, time }) => changes.set("frozen", ONLY, time),
  MovesHaltSet: ({ changes, number }) => changes.set("halt", ONLY, { from: number("from"), to: number("to") }),
  SequencerSet: ({ changes, text, args }) =>
    changes.set("sequencer", text("sequencer"), args.admitted === true || undefined),
  ExitClaimed: claim,
  ItemExitClaimed: claim,
  FeesClaimed(event) {
    claim(event);
    event.changes.set("collection", collectionId(event.number("gameId"), event.number("leaf")), undefined);
  },
};
