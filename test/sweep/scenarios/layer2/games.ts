import { time } from "@nomicfoundation/hardhat-network-helpers";
import type { L2Table } from "../../../../tasks/layer2/play";
import { parts } from "../../../support/scenes/deployment";
import { CAROL, TIC_TAC_TOE } from "../../../tasks/layer2/stockedLayer2";
import type { Scenario } from "../../harness/scenario";
import { AS_BOB, onRollup, onSequencer, type Layer2Stage } from "./onSequencer";

const GAME = { game: TIC_TAC_TOE };
const WAGER = { stake: "0.5" };

async function opened({ run }: Layer2Stage): Promise<object> {
  const { session } = await run<L2Table>("layer2:play", { ...GAME, ...WAGER });
  return { session: `${session}` };
}

/** Starts a game, and makes moves for Alice and Bob in turn. */
async function played(stage: Layer2Stage, moves: readonly string[]): Promise<object> {
  const table = await opened(stage);
  await stage.run("layer2:play", { ...table, ...WAGER, ...AS_BOB });
  for (const [turn, move] of moves.entries()) {
    await stage.run("layer2:play", { ...table, move, ...(turn % 2 === 1 && AS_BOB) });
  }
  return table;
}

async function retiredByGuardian({ deployment }: Layer2Stage): Promise<object> {
  await deployment.games!.registry.connect((await parts()).guardian).retireUnsafe(TIC_TAC_TOE);
  return GAME;
}

async function reinstated(stage: Layer2Stage): Promise<object> {
  const { games, accessManager, parameters } = stage.deployment;
  const { multisig } = await parts();
  await stage.run("layer2:close-game", await retiredByGuardian(stage));
  const { to, data } = await games!.registry.reinstate.populateTransaction(TIC_TAC_TOE);
  await accessManager.connect(multisig).schedule(to, data, 0);
  await time.increase(parameters.delays.timelock);
  await multisig.sendTransaction({ to, data });
  return GAME;
}

export const LAYER2_GAME_TASKS: readonly Scenario[] = [
  onRollup("layer2:list-game", { args: () => ({ game: "2" }) }),
  onSequencer("layer2:play", "to open a session", () => ({ ...GAME, ...WAGER })),
  onSequencer("layer2:play", "to join", async (stage) => ({ ...(await opened(stage)), ...WAGER, ...AS_BOB })),
  onSequencer("layer2:play", "to leave", async (stage) => ({ ...(await opened(stage)), leave: true })),
  onSequencer("layer2:play", "to give a seat to a key", async (stage) => {
    await stage.run("layer2:grant-key", { key: CAROL, budget: "2" });
    return { ...(await opened(stage)), giveSeat: CAROL };
  }),
  onSequencer("layer2:play", "to make the last move and settle", async (stage) => {
    return { ...(await played(stage, ["1", "4", "2", "5"])), move: "3" };
  }),
  onSequencer("layer2:force", undefined, async (stage) => {
    const { signed } = await stage.run<L2Table>("layer2:play", { ...(await played(stage, [])), move: "5", sign: true });
    return { signed };
  }),
  onSequencer("game:retire", "in two assets", async ({ deployment }) => {
    return { ...GAME, from: (await deployment.games!.registry.gameOf(TIC_TAC_TOE)).developer };
  }),
  onSequencer("layer2:close-game", "in two assets", retiredByGuardian),
  onSequencer("layer2:reopen-game", "in two assets", reinstated),
];
