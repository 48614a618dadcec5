import { task } from "hardhat/config";
import { taskCommand } from "../../runtime/hints";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import { encodeTransaction } from "../../protocol/layer2/transactions/transactions";
import { parseId, parseNumber } from "../parseValues";
import { submit } from "../transactions/submit";
import { earningsOf } from "./earnings";
import { assetOf, openAsset, openLayer2, parseLeaf, withAsset, withSequencer, type Layer2 } from "./layer2";
import type { SequencerArgs } from "../sequencerClient";
import { marketOf } from "./market";
import { onLayer2 } from "./onLayer2";
import { oneLine } from "../../sdk/printable";

interface CollectArgs extends SequencerArgs {
  readonly asset: string;
  readonly item?: string;
  readonly game?: string;
  readonly claim?: string;
}

withAsset(
  withSequencer(
    withCommonParams(
      task(
        "layer2:collect",
        "Withdraws the earnings of a market or a game from layer 2. Run it again with --claim when the " +
          "withdrawal is final",
      ),
      "claim",
    ),
  ),
)
  .addOptionalParam("item", "ID of the item whose market has earned royalties and fees")
  .addOptionalParam("game", "ID of the game that has earned a rake")
  .addOptionalParam("claim", "Leaf index of a final withdrawal to pay out to its beneficiaries")
  .setAction(async (args: CollectArgs, hre): Promise<number> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    if ([args.item, args.game, args.claim].filter((given) => given !== undefined).length !== 1) {
      throw new TaskError(
        "Specify exactly one option: --item or --game to collect earnings, or --claim to pay out collected earnings.",
      );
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
      ? await marketOf(layer2, parseId("item", args.item ?? ""), asset)
      : (await onLayer2(() => sequencer.games())).find((game) => game.gameId === gameId && game.asset === asset.number);
  if (leaf === undefined) {
    throw new TaskError(`This game or item is not listed on layer 2 in ${args.asset}. Check --asset.`);
  }
  const { amount, earner } = earningsOf(leaf);
  if (amount === 0n) throw new TaskError(`There is nothing to collect for ${earner} in ${args.asset}.`);
  await session.confirm(`Collect ${asset.show(amount)} that ${earner} has earned`);
  const [result] = await onLayer2(() =>
    sequencer.submit([encodeTransaction({ kind: "CollectFees", leaf: leaf.index })]),
  );
  const exit = result !== undefined && "status" in result ? result.leaves[0] : undefined;
  if (exit === undefined) {
    throw new TaskError(
      oneLine(`${result?.message ?? "The sequencer did not return a withdrawal"} (${result?.error})`),
    );
  }
  session.say(`  Started withdrawal ${exit}. When its batch is final, pay it out with:`);
  session.say(`  ${taskCommand("layer2:collect")} --network ${session.network} --claim ${exit}`);
  return exit;
}

async function claim(session: Session, { contracts, sequencer }: Layer2, exit: number): Promise<number> {
  const { vault } = contracts;
  const leaf = await onLayer2(() => sequencer.leaf(exit));
  if (leaf?.kind !== "FeeExit" && leaf?.kind !== "MarketExit") {
    throw new TaskError(`--claim ${exit}: this leaf is not a withdrawal of collected earnings.`);
  }
  if (await vault.isClaimed(exit)) throw new TaskError(`Withdrawal ${exit} has already been paid.`);
  const evidence = await onLayer2(() => sequencer.proof(exit, "final"));
  if (evidence === undefined) {
    throw new TaskError(`The batch of withdrawal ${exit} is not final yet. Try again after its challenge period.`);
  }
  const { amount, earner } = earningsOf(leaf);
  const { show } = await assetOf(session, contracts, leaf.asset);
  const data = vault.interface.encodeFunctionData("claimFees", [evidence.batch, evidence] as never);
  const call = { to: await vault.getAddress(), data, recipients: 1 };
  await submit(session, `Pay out ${show(amount)} that ${earner} has earned`, call);
  return exit;
}
