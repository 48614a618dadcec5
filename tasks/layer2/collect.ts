import { task } from "hardhat/config";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import { encodeTransaction } from "../../protocol/layer2/transactions/transactions";
import { parseWhole, parseNumber } from "../parseValues";
import { submit } from "../transactions/submit";
import { earningsOf } from "./earnings";
import {
  assetOf,
  openAsset,
  openLayer2,
  parseLeaf,
  withAsset,
  withSequencer,
  type Layer2,
  type SequencerArgs,
} from "./layer2";
import { marketOf } from "./market";
import { onLayer2 } from "./onLayer2";

interface CollectArgs extends SequencerArgs {
  readonly asset: string;
  readonly item?: string;
  readonly game?: string;
  readonly claim?: string;
}

withAsset(
  withSequencer(
    withCommonParams(
      task("layer2:collect", "Takes the earnings of a market or a game off layer 2: first an exit, then its payment"),
    ),
  ),
)
  .addOptionalParam("item", "Id of the item whose market has earned royalties and fees")
  .addOptionalParam("game", "Number of the game that has earned a rake")
  .addOptionalParam("claim", "Pay this exit, once it is final, to those who share it")
  .setAction(async (args: CollectArgs, hre): Promise<number> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    if ([args.item, args.game, args.claim].filter((given) => given !== undefined).length !== 1) {
      throw new TaskError("name --item or --game to collect its earnings, or --claim to pay collected ones");
    }
    return args.claim === undefined
      ? collect(session, layer2, args)
      : claim(session, layer2, parseLeaf("claim", args.claim));
  });

async function collect(session: Session, layer2: Layer2, args: CollectArgs): Promise<number> {
  const { contracts, sequencer } = layer2;
  const asset = await openAsset(session, contracts, args.asset);
  const gameId = args.game === undefined ? undefined : parseNumber("game", args.game);
  const leaf =
    gameId === undefined
      ? await marketOf(layer2, parseWhole("item", args.item ?? ""), asset)
      : (await onLayer2(() => sequencer.games())).find((game) => game.gameId === gameId && game.asset === asset.number);
  if (leaf === undefined) throw new TaskError(`it is not listed on layer 2 in ${args.asset}`);
  const { amount, earner } = earningsOf(leaf);
  if (amount === 0n) throw new TaskError(`${earner} has nothing to collect in ${args.asset}`);
  await session.confirm(`Collect ${asset.show(amount)} that ${earner} has earned`);
  const [result] = await onLayer2(() =>
    sequencer.submit([encodeTransaction({ kind: "CollectFees", leaf: leaf.index })]),
  );
  const exit = result !== undefined && "status" in result ? result.leaves[0] : undefined;
  if (exit === undefined) throw new TaskError(`${result?.message ?? "the sequencer names no exit"} (${result?.error})`);
  session.say(`  exit ${exit}. Once its batch is final, it is paid by`);
  session.say(`  npx hardhat layer2:collect --network ${session.network} --claim ${exit}`);
  return exit;
}

async function claim(session: Session, { contracts, sequencer }: Layer2, exit: number): Promise<number> {
  const { vault } = contracts;
  const leaf = await onLayer2(() => sequencer.leaf(exit));
  if (leaf?.kind !== "FeeExit" && leaf?.kind !== "MarketExit")
    throw new TaskError(`--claim ${exit}: no collected earnings`);
  if (await vault.isClaimed(exit)) throw new TaskError(`exit ${exit} is paid: nothing to do`);
  const evidence = await onLayer2(() => sequencer.proof(exit, "final"));
  if (evidence === undefined)
    throw new TaskError(`exit ${exit}: its batch is not final yet, try again once its window is over`);
  const { amount, earner } = earningsOf(leaf);
  const { show } = await assetOf(session, contracts, leaf.asset);
  const data = vault.interface.encodeFunctionData("claimFees", [evidence.batch, evidence] as never);
  await submit(session, `Pass on ${show(amount)} that ${earner} has earned`, { to: await vault.getAddress(), data });
  return exit;
}
