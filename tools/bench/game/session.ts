import type { TicTacToe } from "../../../typechain-types";
import { deploy } from "../../../test/support/contracts/crosschain";
import { BNB } from "../../../test/support/contracts/revenue";
import { create, deployGames, scripted, WAGER, terms } from "../../../test/support/contracts/gamesFixture";
import { gasOf, type GasReport } from "../receipts";

/** Moves of a game that X wins with its fourth mark. */
const MOVES = ["0x00", "0x01", "0x04", "0x08", "0x03", "0x05", "0x06"] as const;

/**
 * Measures the gas of playing tic-tac-toe on layer 1 with a wager in BNB. The fourth move is reported as the typical
 * one.
 */
export async function sessionGas(): Promise<GasReport> {
  const fixture = await deployGames();
  const { engine, registry, developer, alice, bob, gold, players } = fixture;
  const rules = await deploy<TicTacToe>("TicTacToe");
  const gas: Record<string, number | Record<string, number>> = {};
  gas.registerGame = await gasOf(
    registry.connect(developer).registerGame(await rules.getAddress(), 500, 1_000_000, "ipfs://game", 0),
  );
  gas.createGame = await gasOf(engine.connect(alice).createGame(2, terms(), { value: WAGER }));
  gas.joinGame = await gasOf(engine.connect(bob).joinGame(1, { value: WAGER }));
  const byMove: Record<string, number> = {};
  for (const [index, move] of MOVES.entries()) {
    byMove[index + 1] = await gasOf(engine.connect(index % 2 === 0 ? alice : bob).playGame(1, move));
  }
  gas.playOnChain = byMove[4] ?? 0;
  gas.playOnChainByMove = byMove;
  gas.withdraw = await gasOf(engine.connect(alice).withdraw(BNB, alice));
  gas.creditRevenue = await gasOf(engine.creditRevenue(2, BNB));

  const shares = Array<number>(16).fill(625);
  const choice = { players: 16, token: gold, setup: scripted("nothing", "nothing", shares) };
  const sessionId = await create(fixture, choice);
  for (const player of players.slice(1, 16)) await engine.connect(player).joinGame(sessionId);
  gas.settle16Players = await gasOf(engine.connect(alice).playGame(sessionId, scripted("finish", "nothing", shares)));
  return gas;
}
