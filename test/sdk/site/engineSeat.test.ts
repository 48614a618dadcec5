import { expect } from "chai";
import { hexlify } from "ethers";
import type { GameWithRules } from "../../../protocol/api/hostedGames";
import { fileIdOf } from "../../../protocol/files/blocks";
import { LIVE_CALL_GAS, LIVE_TABLE } from "../../../protocol/game/live";
import { manifestSchema } from "../../../protocol/game/manifest";
import { Lock } from "../../../sdk/live/lock";
import { EngineSeat } from "../../../sdk/site/engineSeat";
import { memoryKeyStore } from "../../../sdk/site/playerAccount";
import { balanceOf, now } from "../../support/layer2/sequencer";
import { callerOf, mockLiveCode } from "../../support/live/liveTables";
import { withScene } from "../../support/scenes/layer2Scene";
import { NETWORK, PICTURE, startPlaySite } from "../../support/scenes/playScene";

function liveGameOf(code: string): GameWithRules {
  const picture = fileIdOf(PICTURE);
  const texts = { name: "Race", line: "Collect the most points." };
  const tables = [{ seats: 2, moves: 1 }];
  const manifest = manifestSchema.parse({ ...texts, picture, board: picture, tables, live: true });
  return { id: 1, path: "1", cid: picture.cid, isListed: true, manifest, code, callGas: LIVE_CALL_GAS };
}

describe("EngineSeat", () => {
  it("responds to findMatch with NOT_OFFERED for a real-time game, and does not resume its running table", async () => {
    const code = await mockLiveCode();
    await withScene(await callerOf(code), 1_000n, async (scene) => {
      const site = await startPlaySite(scene);
      const ending = new AbortController();
      try {
        const player = await site.player(0);
        const { setup } = new Lock(2);
        const startBy = now() + 60n;
        const terms = { ...LIVE_TABLE, game: scene.game, stake: 0n, players: 2, setup, startBy };
        const { session } = await player.account.openSession(player.balance, terms);
        await (await scene.account(1)).joinSession(session, balanceOf(1), startBy, undefined, hexlify(setup));

        const options = { server: site.server, network: NETWORK, game: liveGameOf(code), store: memoryKeyStore() };
        const seat = new EngineSeat({ ...options, player, signal: ending.signal });
        await seat.resume();
        const sent: object[] = [];
        const { receive } = seat.attach((message) => sent.push(message));
        await receive({ type: "findMatch", id: 1 });
        // An engine without a table has nothing to resign from.
        await receive({ type: "resign", id: 2 });
        expect(sent).to.deep.equal([
          { type: "response", id: 1, error: "NOT_OFFERED" },
          { type: "response", id: 2, error: "ILLEGAL" },
        ]);
      } finally {
        ending.abort();
        await site.close();
      }
    });
  });
});
