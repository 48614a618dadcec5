import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify } from "ethers";
import { LIVE_CALL_GAS, LIVE_TABLE } from "../../protocol/game/live";
import { Lock } from "../../sdk/live/lock";
import { rulesOfCode } from "../../sdk/rules/ruleBook";
import { create, deployGames } from "../support/contracts/gamesFixture";
import { codeOf } from "../support/failures";
import { clientsOf, table } from "../support/games/channelPlayers";
import { CountdownRules } from "../support/games/countdown";
import { deployPureRules } from "../support/games/pureRules";
import { balanceOf, now } from "../support/layer2/sequencer";
import { callerOf, mockLiveCode } from "../support/live/liveTables";
import { withScene } from "../support/scenes/layer2Scene";

const WAGER = 100n;

// The fourth route, the `layer2:play` task, is tested with the other tasks.
describe("An attacker who opens a real-time table with a self-made lock", () => {
  it("cannot create a session in GameEngine, which reverts with StartRejected [LIVE-8]", async () => {
    const fixture = await loadFixture(deployGames);
    const { registry, engine, alice } = fixture;
    await registry.registerGame(await deployPureRules("LiveGameMock"), 0, LIVE_CALL_GAS, "", 0);
    const creation = create(fixture, { setup: hexlify(new Lock(2).setup) }, alice, 2n);
    await expect(creation).to.be.revertedWithCustomError(engine, "StartRejected");
  });

  it("cannot start a round in a state channel, even if the victim accepts all terms [LIVE-8]", async () => {
    const honest = await rulesOfCode(await mockLiveCode(), LIVE_CALL_GAS);
    // The attacker's modified client computes the state that layer 2 would start with.
    const modified = Object.assign(new CountdownRules(), {
      start: (setup: Uint8Array) => honest.startWithItems(setup, [0n, 0n]),
    });
    const parties = await table(2, (me) => ({ rules: me === 0 ? modified : honest }));
    const [attacker, victim] = clientsOf(parties);
    const before = victim.state;
    expect(await codeOf(attacker.begin({ stake: WAGER, setup: hexlify(new Lock(2).setup) }))).to.equal("BAD_SETUP");
    expect(parties[1]?.events[0]).to.include({ kind: "fault", by: 0, code: "BAD_SETUP" });
    expect(victim.state).to.deep.equal(before);
  });

  it("gets no wager on layer 2, because joinSession throws UNEXPECTED_SETUP unless the player expects that lock [LIVE-8]", async () => {
    await withScene(await callerOf(await mockLiveCode()), WAGER, async ({ api, account, game }) => {
      const attacker = await account(0);
      const victim = await account(1);
      const { setup } = new Lock(2);
      const startBy = now() + 600n;
      const terms = { ...LIVE_TABLE, game, stake: WAGER, players: 2, setup, startBy };
      const { session } = await attacker.openSession(balanceOf(0), terms);
      const join = (shown = session, expected?: string) =>
        codeOf(victim.joinSession(shown, balanceOf(1), startBy, undefined, expected));
      const fromLobby = hexlify(new Lock(2).setup);

      expect([await join(), await join(session, fromLobby)]).to.deep.equal(["UNEXPECTED_SETUP", "UNEXPECTED_SETUP"]);
      // The signature covers the setup, so misreporting the table's setup does not help.
      expect(await join({ ...session, state: "0x" })).to.equal("TERMS_CHANGED");
      expect(await join({ ...session, state: fromLobby }, fromLobby)).to.equal("TERMS_CHANGED");
      expect(await victim.balance(0)).to.include({ amount: WAGER });

      expect(await join(session, hexlify(setup))).to.equal("done");
      expect(await api.session(session)).to.include({ phase: "running" });
    });
  });
});
