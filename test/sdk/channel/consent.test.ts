import { expect } from "chai";
import type { ChannelOptions } from "../../../sdk/channel/channelOptions";
import { SdkError } from "../../../sdk/errors";
import { memoryTransports } from "../../support/games/memoryTransport";
import { PeerLink } from "../../../sdk/transport/peerLink";
import type { Transport } from "../../../sdk/transport/transport";
import { CountdownRules, SimultaneousRules, heapOf, take } from "../../support/games/countdown";
import { channelOf, clientsOf, join, sendingBy, table, type Party } from "../../support/games/channelPlayers";
import { until } from "../../support/until";

const TERMS = { stake: 100n, setup: "0x05" };
/** Terms of a round in which anyone may move, so that the first participant proposes. */
const FREE = { stake: 100n, setup: "0x0501" };
/** Time after which acceptances end in one test: long enough for a slow machine to propose the round. */
const ACCEPTANCE_MS = 1_000;

/** Returns the code of a failure, and whether the step was signed. */
async function failureOf(work: Promise<unknown>): Promise<unknown> {
  try {
    await work;
  } catch (error) {
    if (error instanceof SdkError) return [error.code, error.context.isSigned];
    throw error;
  }
  return "done";
}

interface Held {
  readonly parties: readonly Party[];
  /** Sends each message that waits. */
  readonly held: (() => void)[];
  /** Lets messages of other types, separated by `|`, wait from now on. */
  hold(type: string): void;
  release(): void;
}

/** Seats two participants; their messages of a type wait until `release`. */
async function holding(
  first: string | undefined,
  given: (me: number) => Partial<ChannelOptions> = () => ({}),
): Promise<Held> {
  const held: (() => void)[] = [];
  let type = first;
  const slow = (end: Transport): Transport =>
    sendingBy(end, (text) => {
      if (type !== undefined && new RegExp(`"type":"(${type})"`).test(text)) held.push(() => end.send(text));
      else end.send(text);
    });
  const channel = channelOf(2);
  const seat = (end: Transport, me: number): Promise<Party> =>
    join(channel, me, new Map([[1 - me, new PeerLink(slow(end))]]), given(me));
  const parties = await Promise.all(memoryTransports().map(seat));
  return {
    parties,
    held,
    hold: (next) => {
      type = next;
    },
    release() {
      type = undefined;
      for (const send of held.splice(0)) send();
    },
  };
}

describe("ChannelClient: a state channel update needs every participant's consent", () => {
  for (const host of [0, 1]) {
    it(`starts no round if the participant at index ${host} aborts its invitation before the peer accepts it [CLIENT-9]`, async () => {
      let agree = (_isAccepted: boolean): void => undefined;
      const acceptTerms = (): Promise<boolean> =>
        new Promise((resolve) => {
          agree = resolve;
        });
      const parties = await table(2, () => ({ acceptTerms }));
      const [own, other] = host === 0 ? clientsOf(parties) : clientsOf([...parties].reverse());
      const given = new AbortController();
      const begun = failureOf(own.begin(TERMS, given.signal));
      await until(
        "the guest is invited",
        () => parties[1 - host]?.events.some(({ kind }) => kind === "invited") === true,
      );
      given.abort();
      expect(await begun).to.deep.equal(["PEER_TIMEOUT", false]);
      await until(
        "the guest reports the declined invitation",
        () => parties[1 - host]?.events.some(({ kind }) => kind === "declined") === true,
      );
      agree(true);
      // Another round begins in its place, so nothing of the first one is under way any more.
      const begins = other.begin({ ...TERMS, stake: 1n });
      await until("the host is invited", () => parties[host]?.events.some(({ kind }) => kind === "invited") === true);
      agree(true);
      await begins;
      expect([other.state.version, other.state.stake]).to.deep.equal([1n, 1n]);
    });
  }

  it("drops an invitation that a third participant declined, even if another participant accepts it later", async () => {
    let agree = (_isAccepted: boolean): void => undefined;
    const slowly = (): Promise<boolean> =>
      new Promise((resolve) => {
        agree = resolve;
      });
    const parties = await table(3, (me) => ({ acceptTerms: me === 0 ? slowly : ({ stake }) => stake < TERMS.stake }));
    const [zero, one] = clientsOf(parties);
    const isInvited = (times: number) => (): boolean =>
      parties[0]?.events.filter(({ kind }) => kind === "invited").length === times;
    expect(await failureOf(one.begin(TERMS))).to.deep.equal(["TERMS_DECLINED", undefined]);
    await until("the first invitation arrives", isInvited(1));
    agree(true);
    const begun = failureOf(one.begin({ ...TERMS, stake: 1n }));
    await until("the second invitation arrives", isInvited(2));
    agree(true);
    expect(await begun).to.equal("done");
    await until("the round with the lower stake begins", () => zero.state.stake === 1n);
  });

  it("throws PEER_TIMEOUT with isSigned set if the caller aborts an update after signing it, and the update still takes effect", async () => {
    const { parties, release } = await holding("signed");
    const [one, two] = clientsOf(parties);
    const given = new AbortController();
    const begun = failureOf(one.begin(TERMS, given.signal));
    await until("the third player is at version 1", () => two.state.version === 1n);
    given.abort();
    expect(await begun).to.deep.equal(["PEER_TIMEOUT", true]);
    release();
    await until("the second player is at version 1", () => one.state.version === 1n);
  });

  it("does not apply an aborted move, and lets both players continue the round", async () => {
    // The first participant proposes the requested move only when the other has given it up.
    const { parties, release } = await holding("request");
    const [one, two] = clientsOf(parties);
    await one.begin(FREE);
    await until("the third player is at version 1", () => two.state.version === 1n);
    const given = new AbortController();
    const moved = failureOf(two.play(take(3), given.signal));
    await new Promise((resolve) => setImmediate(resolve));
    given.abort();
    expect(await moved).to.deep.equal(["PEER_TIMEOUT", false]);
    release();
    await until(
      "the second and third players are at version 3",
      () => one.state.version === 3n && two.state.version === 3n,
    );
    expect(heapOf(one.state.gameState)).to.equal(5);
    await two.play(take(1));
    await one.play(take(2));
    expect(heapOf(one.state.gameState)).to.equal(2);
  });

  for (const [title, rules] of [
    ["any player may move next", new CountdownRules()],
    ["only that player may move next", new SimultaneousRules()],
  ] as const) {
    it(`continues the round after a player aborts a move queued behind the peer's move, if ${title}`, async () => {
      // The request waits at the first participant, whose own move is on its way.
      const { parties, held, hold, release } = await holding(undefined, () => ({ rules }));
      const [one, two] = clientsOf(parties);
      await one.begin(FREE);
      hold("propose");
      const first = one.play(take(1));
      await until("a message is held back", () => held.length > 0);
      const given = new AbortController();
      const moved = failureOf(two.play(take(3), given.signal));
      await new Promise((resolve) => setImmediate(resolve));
      given.abort();
      expect(await moved).to.deep.equal(["PEER_TIMEOUT", false]);
      hold("signed|propose");
      held.shift()?.();
      await until("the third player is at version 2", () => two.state.version === 2n);
      const second = two.play(take(2));
      await new Promise((resolve) => setImmediate(resolve));
      release();
      await Promise.all([first, second]);
      await one.play(take(1));
      expect(heapOf(one.state.gameState)).to.equal(1);
    });
  }

  it("applies both moves if two players move at once and the first move passes the turn to the second player", async () => {
    const [one, two] = clientsOf(await table(2, () => ({ rules: new SimultaneousRules() })));
    await one.begin(FREE);
    await Promise.all([one.play(take(1)), two.play(take(2))]);
    expect([two.state.version, heapOf(two.state.gameState)]).to.deep.equal([3n, 2]);
  });

  it("starts no round if the peer's acceptance of the invitation has expired, but starts one after a new acceptance [CLIENT-9]", async () => {
    let isWilling = true;
    const acceptTerms = (): boolean => isWilling;
    const { parties, held, release } = await holding("propose", () => ({ acceptanceMs: ACCEPTANCE_MS, acceptTerms }));
    const [one, two] = clientsOf(parties);
    const begun = failureOf(one.begin(TERMS));
    await until("a message is held back", () => held.length > 0);
    isWilling = false;
    await new Promise((resolve) => setTimeout(resolve, ACCEPTANCE_MS + 1));
    release();
    // The proposed state is void, and the other is asked again.
    expect(await begun).to.deep.equal(["TERMS_DECLINED", undefined]);
    expect([one.state.version, one.state.stake]).to.deep.equal([2n, 0n]);
    isWilling = true;
    await two.begin(TERMS);
    expect([two.state.version, two.state.stake]).to.deep.equal([3n, 100n]);
  });
});
