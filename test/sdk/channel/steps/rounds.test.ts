import { expect } from "chai";
import { stateDigest, channelDomain, type SignedState } from "../../../../protocol/game/channel";
import { codeOf } from "../../../support/failures";
import { heapOf, take } from "../../../support/games/countdown";
import {
  DEPOSIT,
  VENUE,
  atVersion,
  channelOf,
  clientsOf,
  join,
  mesh,
  table,
  type Party,
} from "../../../support/games/channelPlayers";
import { signedStateFault } from "../../../support/games/signedStateFault";
import { until } from "../../../support/until";

const SETUP = "0x05";
const ANYONE_SETUP = "0x0601";

const all = (parties: readonly Party[], version: bigint) => atVersion(clientsOf(parties), version);

/** Returns the agreed state, after checking that all clients have the same and that the contract would accept it. */
function agreedBy(parties: readonly Party[]): SignedState {
  const [first, ...others] = parties.map(({ client }) => client.agreed);
  if (first === undefined) throw new Error("nobody");
  const domain = channelDomain(VENUE);
  for (const { state } of others) expect(stateDigest(state, domain)).to.equal(stateDigest(first.state, domain));
  expect(signedStateFault(channelOf(parties.length), VENUE, first)).to.equal(undefined);
  return first;
}

describe("ChannelClient: rounds", () => {
  it("plays a second round in the same channel with a different wager", async () => {
    const parties = await table(2);
    const [one, two] = clientsOf(parties);
    await two.begin({ stake: 100n, setup: "0x03" });
    await all(parties, 1n);
    await one.play(take(3));
    await all(parties, 2n);
    await one.settle();
    await all(parties, 3n);
    await one.begin({ stake: 900n, setup: "0x01" });
    await all(parties, 4n);
    await one.play(take(1));
    await one.settle();
    await all(parties, 6n);
    expect(agreedBy(parties).state.balances).to.deep.equal([2n * DEPOSIT, 0n]);
  });

  it("plays and settles a round with four players who move in turn", async () => {
    const parties = await table(4);
    await parties[2]?.client.begin({ stake: 10n, setup: "0x09" });
    await all(parties, 1n);
    for (const [move, player] of [0, 1, 2, 3, 0].entries()) {
      await parties[player]?.client.play(take(move === 4 ? 1 : 2));
      await all(parties, BigInt(move) + 2n);
    }
    await parties[3]?.client.settle();
    await all(parties, 7n);
    expect(agreedBy(parties).state.balances).to.deep.equal([
      DEPOSIT + 30n,
      DEPOSIT - 10n,
      DEPOSIT - 10n,
      DEPOSIT - 10n,
    ]);
  });

  it("orders simultaneous moves in a game in which any player may move", async () => {
    const parties = await table(3);
    await parties[0]?.client.begin({ stake: 10n, setup: ANYONE_SETUP });
    await all(parties, 1n);
    await Promise.all(parties.map(({ client }) => client.play(take(1))));
    await Promise.all(parties.map(({ client }) => client.play(take(1))));
    await all(parties, 7n);
    expect(heapOf(agreedBy(parties).state.gameState)).to.equal(0);
    await Promise.all(parties.map(({ client }) => codeOf(client.settle())));
    await all(parties, 8n);
    const { balances } = agreedBy(parties).state;
    expect([...balances].sort()).to.deep.equal([DEPOSIT + 20n, DEPOSIT - 10n, DEPOSIT - 10n]);
  });

  it("rejects its own illegal move, out-of-turn move or early settlement without advancing the state", async () => {
    const parties = await table(2);
    const [one, two] = clientsOf(parties);
    await one.begin({ stake: 1n, setup: SETUP });
    await all(parties, 1n);
    expect(await codeOf(one.play(take(4)))).to.equal("ILLEGAL_MOVE");
    expect(await codeOf(two.play(take(1)))).to.equal("NOT_YOUR_TURN");
    expect(await codeOf(one.settle())).to.equal("NOT_OVER");
    expect(await codeOf(two.settle())).to.equal("NOT_OVER");
    await one.play(take(1));
    await all(parties, 2n);
  });

  it("throws ILLEGAL_MOVE if the participant that orders moves rejects a move, and accepts the player's later legal moves", async () => {
    const parties = await table(2);
    const [one, two] = clientsOf(parties);
    await one.begin({ stake: 1n, setup: ANYONE_SETUP });
    await all(parties, 1n);
    expect(await codeOf(two.play(take(4)))).to.equal("ILLEGAL_MOVE");
    await two.play(take(2));
    await two.play(take(2));
    await all(parties, 3n);
    expect(heapOf(agreedBy(parties).state.gameState)).to.equal(2);
  });

  it("rejects too high a wager, an invalid setup, a move without a round, and a start or close during a round", async () => {
    const parties = await table(2);
    const [one] = clientsOf(parties);
    expect(await codeOf(one.play(take(1)))).to.equal("NO_ROUND");
    expect(await codeOf(one.begin({ stake: DEPOSIT + 1n, setup: SETUP }))).to.equal("STAKE_TOO_HIGH");
    expect(await codeOf(one.begin({ stake: 1n, setup: "0x" }))).to.equal("BAD_SETUP");
    await one.begin({ stake: 1n, setup: SETUP });
    expect(await codeOf(one.begin({ stake: 1n, setup: SETUP }))).to.equal("ROUND_RUNS");
    expect(await codeOf(one.close())).to.equal("NOT_CLOSABLE");
  });

  it("throws TERMS_DECLINED if one of three players declines a round, and then starts a round that all accept", async () => {
    const parties = await table(3, (me) => ({ acceptTerms: ({ stake }) => me !== 2 || stake < 50n }));
    expect(await codeOf(parties[1]?.client.begin({ stake: 50n, setup: SETUP }) as Promise<void>)).to.equal(
      "TERMS_DECLINED",
    );
    expect(parties[1]?.client.state.version).to.equal(0n);
    await until("the first player reports the declined terms", () =>
      parties[0]?.events.some(({ kind }) => kind === "declined"),
    );
    await parties[1]?.client.begin({ stake: 49n, setup: SETUP });
    await all(parties, 1n);
    expect(agreedBy(parties).state.stake).to.equal(49n);
  });

  it("declines every invitation if no acceptTerms callback is configured", async () => {
    const parties = await table(2, () => ({ acceptTerms: undefined }));
    expect(await codeOf(parties[0]?.client.begin({ stake: 1n, setup: SETUP }) as Promise<void>)).to.equal(
      "TERMS_DECLINED",
    );
  });

  it("signs a cooperative close between rounds, and then rejects new rounds with CLOSING", async () => {
    const parties = await table(3);
    const [one, two] = clientsOf(parties);
    await Promise.all([one.close(), two.close()]);
    expect(one.signedClose?.balances).to.deep.equal([DEPOSIT, DEPOSIT, DEPOSIT]);
    expect(two.signedClose).to.deep.equal(one.signedClose);
    expect(await codeOf(one.begin({ stake: 1n, setup: SETUP }))).to.equal("CLOSING");
    expect(await codeOf(two.begin({ stake: 1n, setup: SETUP }))).to.equal("CLOSING");
    expect(one.isEnding).to.equal(true);
  });

  it("signs no new round and no cooperative close once it has been stopped for a dispute", async () => {
    const parties = await table(2);
    const [one, two] = clientsOf(parties);
    await one.stop();
    expect(await codeOf(one.begin({ stake: 1n, setup: SETUP }))).to.equal("STOPPED");
    expect(await codeOf(two.begin({ stake: 1n, setup: SETUP }))).to.equal("STOPPED");
    expect(await codeOf(one.close())).to.equal("STOPPED");
    const given = new AbortController();
    const closed = codeOf(two.close(given.signal));
    const isRejected = (): boolean =>
      parties[1]?.events.some((event) => "of" in event && event.of === "close") ?? false;
    await until("the request to close is rejected", isRejected);
    given.abort();
    expect(await closed).to.equal("PEER_TIMEOUT");
    expect(two.signedClose).to.equal(undefined);
  });

  it("throws PEER_TIMEOUT if the caller aborts while the peer is offline, and can start a round once the peer connects", async () => {
    const channel = channelOf(2);
    const [links0, links1] = mesh(2) as [Parameters<typeof join>[2], Parameters<typeof join>[2]];
    const one = await join(channel, 0, links0);
    const aborted = new AbortController();
    const begun = codeOf(one.client.begin({ stake: 1n, setup: SETUP }, aborted.signal));
    aborted.abort();
    expect(await begun).to.equal("PEER_TIMEOUT");
    const two = await join(channel, 1, links1);
    await one.client.ready();
    await two.client.begin({ stake: 1n, setup: SETUP });
    await all([one, two], 1n);
    expect(agreedBy([one, two]).state.version).to.equal(1n);
  });
});
