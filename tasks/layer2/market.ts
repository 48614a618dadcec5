import { task } from "hardhat/config";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import { itemOf } from "../../protocol/game/assetId";
import type { LeafNamed } from "../../sdk/layer2/sequencerApi";
import { parseId } from "../parseValues";
import { openAsset, openLayer2, withAsset, withSequencer, type Asset, type Layer2 } from "./layer2";
import type { SequencerArgs } from "../sequencerClient";
import { onLayer2 } from "./onLayer2";
import { arrival, enqueue, vaultCall } from "./queue";

type Market = LeafNamed<"Market">;

const WAIT_SECONDS = 60;

withAsset(
  withSequencer(
    withCommonParams(
      task("layer2:list-item", "Opens an item's market on layer 2, or updates the market's royalty and fee"),
    ),
  ),
)
  .addParam("item", "Item ID")
  .setAction(async (args: SequencerArgs & { readonly item: string; readonly asset: string }, hre): Promise<Market> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    return listItem(
      session,
      layer2,
      parseId("item", args.item),
      await openAsset(session, layer2.contracts, args.asset),
    );
  });

/** Returns an item's market in an asset; undefined if layer 2 has none. */
export async function marketOf({ sequencer }: Layer2, id: bigint, asset: Asset): Promise<Market | undefined> {
  return (await onLayer2(() => sequencer.marketsOf(id))).find((market) => market.asset === asset.number);
}

/** Opens or updates an item's market with a call on layer 1, and waits until layer 2 has processed it. */
export async function listItem(session: Session, layer2: Layer2, id: bigint, asset: Asset): Promise<Market> {
  const { contracts, sequencer } = layer2;
  const name = `the market of item ${itemOf(id)} in ${asset.name}`;
  const queued = new TaskError(
    `The request for ${name} is still in the L1 queue. Run this command again when layer2:status shows no ` +
      "waiting entries.",
  );
  const known = await marketOf(layer2, id, asset);
  if (known === undefined && (await contracts.vault.isListed(itemOf(id), asset.number))) throw queued;
  const data = contracts.vault.interface.encodeFunctionData("listItem", [id, asset.number, known?.index ?? 0]);
  const what = `${known === undefined ? "Open" : "Update"} ${name} on layer 2`;
  const entry = await enqueue(session, contracts, what, await vaultCall(contracts, data));
  if (!(await arrival(session, sequencer, entry, WAIT_SECONDS))) throw queued;
  const market = await marketOf(layer2, id, asset);
  if (market === undefined) {
    await session.record.discard();
    throw new TaskError(`Layer 2 has processed the request for ${name}, but has not opened that market.`);
  }
  session.say(`  market ${market.index}: ${formatShares(market)}`);
  return market;
}

export const formatShares = ({ royaltyBps, feeBps }: Market): string =>
  `royalty ${royaltyBps / 100} %, fee ${feeBps / 100} %`;
