import type { AddressInfo } from "node:net";
import { expect } from "chai";
import type { FastifyInstance } from "fastify";
import { CHANNEL_PHASE, type SignedState } from "../../../protocol/game/channel";
import { buildApi } from "../../../relayer/app/api";
import { submissionRoutes } from "../../../relayer/watchtower/submissionRoutes";
import { createLog } from "../../../runtime/log/log";
import { Metrics } from "../../../runtime/metrics/metrics";
import { Readiness } from "../../../runtime/metrics/readiness";
import { Store } from "../../../relayer/store/store";
import { systemClock } from "../../../runtime/systemClock";
import { STATE_CHANNELS } from "../../../protocol/abi/stateChannels";
import { Submissions } from "../../../relayer/watchtower/submissions";
import { Watchtower, WatchtowerFeed } from "../../../sdk/channel/watchtower";
import type { Fetch } from "../../../sdk/transport/fetch";
import { SdkError } from "../../../sdk/errors";
import { take } from "../../support/games/countdown";
import { VENUE, atVersion, channelOf, clientsOf, table, type Party } from "../../support/games/channelPlayers";

const channel = channelOf(2);
const ZERO = `0x${"00".repeat(32)}`;
const MOVES = 6n;

/** Returns the watchtower's refusal, or the error for its silence. */
async function rejectionOf(work: Promise<unknown>): Promise<unknown> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    return error.code === "WATCHTOWER_REJECTED" ? [error.context.status, error.context.code] : error.code;
  }
  return "kept";
}

describe("Watchtower client: against the relayer's API", () => {
  let store: Store;
  let api: FastifyInstance;
  let baseUrl: string;
  let phase: keyof typeof CHANNEL_PHASE;
  let tower: Watchtower;
  let parties: readonly Party[];
  /** All states signed by both, oldest first. */
  let history: SignedState[];

  const reader = {
    call: async () =>
      STATE_CHANNELS.dynamic.encodeFunctionResult("statusOf", [[CHANNEL_PHASE[phase], 0, 0n, 0n, 0, ZERO]]),
  };

  beforeEach(async () => {
    store = await Store.open({ sqlite: ":memory:" });
    phase = "open";
    const submissions = new Submissions(new Map([[VENUE.chainId, { ...VENUE, reader }]]), {
      store,
      clock: systemClock,
      emit: () => undefined,
    });
    api = buildApi({
      metrics: new Metrics(),
      readiness: () => new Readiness([], systemClock, { store: () => store.check() }).report(),
      log: createLog({ operator: "test", level: "silent" }, process.stdout),
      routes: [(server) => submissionRoutes(server, submissions)],
    });
    await api.listen({ host: "127.0.0.1", port: 0 });
    baseUrl = `http://127.0.0.1:${(api.server.address() as AddressInfo).port}`;
    tower = new Watchtower(baseUrl, fetch);

    history = [];
    parties = await table(2);
    const [one, two] = clientsOf(parties);
    await one.begin({ stake: 1n, setup: "0x09" });
    for (let version = 1n; version < MOVES; version++) {
      const mover = version % 2n === 1n ? one : two;
      await atVersion([mover], version);
      history.push(mover.agreed);
      await mover.play(take(1));
    }
    await atVersion([one], MOVES);
    history.push(one.agreed);
  });

  afterEach(async () => {
    await api.close();
    await store.close();
  });

  const stateOf = (version: number): SignedState => history[version - 1] as SignedState;

  it("stores the newest submitted channel state, returns its version, and gets STATE_NOT_NEWER for an older one", async () => {
    expect(await tower.newest(channel, VENUE)).to.equal(undefined);
    await tower.keep(channel, VENUE, stateOf(2));
    expect(await tower.newest(channel, VENUE)).to.equal(2n);
    await tower.keep(channel, VENUE, stateOf(5));
    await tower.keep(channel, VENUE, stateOf(5));
    expect(await tower.newest(channel, VENUE)).to.equal(5n);
    expect(await rejectionOf(tower.keep(channel, VENUE, stateOf(4)))).to.deep.equal([409, "STATE_NOT_NEWER"]);
    expect(await tower.newest(channel, VENUE)).to.equal(5n);
  });

  it("reports the HTTP status and error code if the watchtower rejects a state, such as for bad signatures", async () => {
    const { state, signatures } = stateOf(3);
    const keep = (given: Partial<SignedState>, venue = VENUE, of = channel): Promise<unknown> =>
      rejectionOf(tower.keep(of, venue, { state, signatures, ...given }));
    expect(await keep({}, { ...VENUE, chainId: 1n })).to.deep.equal([404, "UNKNOWN_CHAIN"]);
    expect(await keep({ signatures: [...signatures].reverse() })).to.deep.equal([422, "STATE_REJECTED"]);
    expect(await keep({ state: { ...state, version: 4n } })).to.deep.equal([422, "STATE_REJECTED"]);
    expect(await keep({}, VENUE, channelOf(2, 2n))).to.deep.equal([422, "STATE_REJECTED"]);
    expect(await keep({ state: { ...state, version: 0n }, signatures: [] })).to.deep.equal([422, "NOTHING_TO_KEEP"]);
    expect(await keep({ signatures: ["0x"] })).to.deep.equal([400, "BAD_REQUEST"]);
    const huge = { ...state, gameState: `0x${"00".repeat(20_000)}` };
    expect(((await keep({ state: huge })) as unknown[])[0]).to.equal(413);
    phase = "closed";
    expect(await keep({})).to.deep.equal([409, "CHANNEL_NOT_OPEN"]);
    expect(await rejectionOf(tower.newest(channel, { ...VENUE, chainId: 1n }))).to.deep.equal([404, "UNKNOWN_CHAIN"]);
    expect(await tower.newest(channel, VENUE)).to.equal(undefined);
  });

  it("throws WATCHTOWER_UNAVAILABLE if the server is down, and WATCHTOWER_REJECTED if it is not a watchtower", async () => {
    const other = new Watchtower(`${baseUrl}/elsewhere`, fetch);
    expect(((await rejectionOf(other.keep(channel, VENUE, stateOf(3)))) as unknown[])[0]).to.equal(404);
    expect(((await rejectionOf(other.newest(channel, VENUE))) as unknown[])[0]).to.equal(404);
    const responding = (text: string): Watchtower =>
      new Watchtower(baseUrl, async () => ({ ok: true, status: 200, text: async () => text }));
    for (const text of ["<html>", "null", "7", "{}", '{"version":"-1"}', '{"version":7}']) {
      expect(await rejectionOf(responding(text).newest(channel, VENUE)), text).to.deep.equal([200, undefined]);
    }
    await api.close();
    expect(await rejectionOf(tower.keep(channel, VENUE, stateOf(3)))).to.equal("WATCHTOWER_UNAVAILABLE");
    expect(await rejectionOf(tower.newest(channel, VENUE))).to.equal("WATCHTOWER_UNAVAILABLE");
  });

  describe("WatchtowerFeed", () => {
    let errors: unknown[];
    let posts: string[];

    beforeEach(() => {
      errors = [];
      posts = [];
    });

    function feedOf({ client }: Party, fetcher: Fetch = fetch): WatchtowerFeed {
      const noting: Fetch = (url, init) => {
        posts.push(JSON.parse(init.body ?? "{}").state.version as string);
        return fetcher(url, init);
      };
      return new WatchtowerFeed(client, channel, VENUE, new Watchtower(baseUrl, noting), (error) => errors.push(error));
    }

    it("uploads the newest signed state only once, however often push is called", async () => {
      const feed = feedOf(parties[0] as Party);
      for (let times = 0; times < 5; times++) feed.push();
      await feed.flush();
      await feed.flush();
      expect(posts).to.deep.equal([`${MOVES}`]);
      expect(await tower.newest(channel, VENUE)).to.equal(MOVES);
      expect(errors).to.deep.equal([]);
    });

    it("uploads only the newest of the states that were signed during an earlier upload", async () => {
      const { promise: waiting, resolve: response } = Promise.withResolvers<void>();
      const [one, two] = parties as [Party, Party];
      const feed = feedOf(one, async (url, init) => {
        await waiting;
        return fetch(url, init);
      });
      feed.push();
      await two.client.play(take(1));
      await one.client.play(take(1));
      feed.push();
      response();
      await feed.flush();
      expect(posts).to.deep.equal([`${MOVES}`, `${MOVES + 2n}`]);
      expect(await tower.newest(channel, VENUE)).to.equal(MOVES + 2n);
    });

    it("reports a failed upload to the error callback, and retries on the next flush", async () => {
      let isBroken = true;
      const feed = feedOf(parties[1] as Party, (url, init) =>
        isBroken ? Promise.reject(new Error("no connection")) : fetch(url, init),
      );
      await feed.flush();
      expect(errors.map((error) => (error as SdkError).code)).to.deep.equal(["WATCHTOWER_UNAVAILABLE"]);
      expect(await tower.newest(channel, VENUE)).to.equal(undefined);
      isBroken = false;
      await feed.flush();
      expect(await tower.newest(channel, VENUE)).to.equal(MOVES);
    });

    it("uploads nothing before the channel has a signed state", async () => {
      const [fresh] = await table(2);
      await feedOf(fresh as Party).flush();
      expect([posts, errors]).to.deep.equal([[], []]);
    });

    it("lets both participants upload the same state to one watchtower", async () => {
      await Promise.all(parties.map((party) => feedOf(party).flush()));
      expect(errors).to.deep.equal([]);
      expect(await tower.newest(channel, VENUE)).to.equal(MOVES);
    });
  });
});
