import { expect } from "chai";
import { buildArtifacts } from "../../../../deploy/contracts";
import { startPlayground, type Playground } from "../../../../devnet/site/playground";
import { ScriptedPlayer } from "../../../../devnet/traffic/scriptedPlayer";
import type { GameWithRules } from "../../../../protocol/api/hostedGames";
import type { MatchmakingTicket } from "../../../../protocol/api/lobby";
import { LIVE_TABLE, percentsIn } from "../../../../protocol/game/live";
import { serverAt } from "../../../../sdk/command/studio";
import { findMatch, type FoundMatch } from "../../../../sdk/live/findMatch";
import { liveRulesOfCode } from "../../../../sdk/live/liveRules";
import { MatchPlayer } from "../../../../sdk/live/matchPlayer";
import type { MatchResult } from "../../../../sdk/live/room";
import type { PlayerAccount } from "../../../../sdk/site/playerAccount";
import { ask, type Server } from "../../../../sdk/site/server";
import { codeOf } from "../../../support/failures";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../../support/until";

const WAGER = 10n ** 14n;
/** The time that the sequencer gets to notice that the chain's clock has moved. */
const TIMEOUT_ROUND_MS = 15_000;

describe("A site's referee process", function () {
  this.timeout(900_000);
  let playground: Playground;
  let server: Server;
  let game: GameWithRules;

  beforeEach(async () => {
    playground = await startPlayground({
      directory: temporaryFolder("referee-"),
      artifacts: () => Promise.resolve(buildArtifacts()),
      onProgress: () => undefined,
      hasRelayers: false,
      apps: [],
    });
    server = serverAt(playground.webApp.url);
    game = await ask<GameWithRules>(server, "/games/light-cycles");
  });
  afterEach(() => playground?.stop());

  const enterTwo = () => Promise.all([0, 1].map(() => new ScriptedPlayer(server).enter(WAGER)));
  const balancesOf = (players: readonly PlayerAccount[]): Promise<bigint[]> =>
    Promise.all(players.map(async ({ account }) => (await account.balance(0))?.amount ?? 0n));

  /** Seats the players in their order at a table with a wager. The match stays paused until they send inputs. */
  async function seat(players: readonly PlayerAccount[]): Promise<FoundMatch[]> {
    const owners = players.map(({ address }) => address.toLowerCase());
    const ticket: MatchmakingTicket = { gameId: game.id, stake: `${WAGER}`, seats: 2, ...LIVE_TABLE, players: owners };
    const signal = AbortSignal.timeout(LONG_WAIT.timeout);
    const found = await Promise.all(players.map((player) => findMatch({ server, player, ticket, signal })));
    return found as FoundMatch[];
  }

  it("is restarted after SIGKILL, its players learn that the match is lost, and the deadline refunds them [REFEREE-5]", async () => {
    const { site, network, webApp } = playground;
    const players = await enterTwo();
    const before = await balancesOf(players);
    const tables = await seat(players);
    expect(await balancesOf(players)).to.deep.equal(before.map((amount) => amount - WAGER));

    process.kill((await site.pids()).live as number, "SIGKILL");
    await until("both links are lost", () => tables.every(({ match }) => match.status === "lost"), LONG_WAIT);
    expect((await players[0]!.api.session(tables[0]!))?.phase).to.equal("running");

    // If the sequencer has stalled on a busy machine, it waits for another turn, so the clock may have to move again.
    const hasEnded = async (): Promise<boolean> => {
      if ((await players[0]!.api.session(tables[0]!)) === undefined) return true;
      await network.home.node.rpc("evm_increaseTime", [LIVE_TABLE.moveSeconds]);
      webApp.moved(LIVE_TABLE.moveSeconds);
      return false;
    };
    await until("the table has ended", hasEnded, { ...LONG_WAIT, minPause: TIMEOUT_ROUND_MS });
    expect(await balancesOf(players)).to.deep.equal(before);
  });

  it("refuses new matches after SIGTERM of the site, which stays up until the running match is paid [REFEREE-5]", async () => {
    const { site } = playground;
    const players = await enterTwo();
    const latecomers = await enterTwo();
    const before = await balancesOf(players);
    const tables = await seat(players);
    const pids = await site.pids();

    const terminated = site.terminate();
    const request = { settings: { gameId: game.id, stake: "0", seats: 2, ...LIVE_TABLE } };
    const inMatch = players.map(({ address }) => ({ owner: address.toLowerCase(), client: { id: "a", address: "a" } }));
    const askForRoom = () => codeOf(ask({ ...server, origin: site.live }, "/rooms", { ...request, players: inMatch }));
    await until("the referee is stopping", async () => (await askForRoom()) === "REFEREE_BUSY");
    expect(await codeOf(seat(latecomers))).to.equal("REFEREE_BUSY");

    const rules = await liveRulesOfCode(game.code);
    const play = ({ match }: FoundMatch, seat: number): Promise<MatchResult> =>
      new Promise((onResult) => {
        void new MatchPlayer({ rules, connection: match, seat, seats: 2, onPosition: () => undefined, onResult });
      });
    const [result] = await Promise.all(tables.map(play));
    if (result?.type !== "verdict") return expect.fail(`The match has no verdict: ${result?.reason}`);
    expect(await site.pids()).to.deep.equal(pids);

    const { account } = players[0]!;
    await account.play(tables[0]!, 0, result.move);
    const gains = percentsIn(result.move).map((percent) => (2n * WAGER * BigInt(percent)) / 100n - WAGER);
    // The referee is paused, because the site would stop as soon as the referee has seen the payout.
    process.kill(pids.live as number, "SIGSTOP");
    const paid = await account
      .settle(tables[0]!)
      .then(() => balancesOf(players))
      .finally(() => process.kill(pids.live as number, "SIGCONT"));
    expect(paid).to.deep.equal(before.map((amount, at) => amount + gains[at]!));
    await terminated;
    for (const pid of Object.values(pids)) expect(() => process.kill(pid, 0)).to.throw("ESRCH");
  });
});
