import { join } from "node:path";
import { mock } from "node:test";
import { expect } from "chai";
import { id } from "ethers";
import { runMessage, type Leaderboard, type PublishedRun } from "../../../protocol/api/daily";
import { DAY_MS } from "../../../protocol/durations";
import { MAX_CALL_GAS } from "../../../protocol/game/gameCall";
import { RUN_LIMITS, encodeLog } from "../../../protocol/game/runs";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { systemClock } from "../../../runtime/systemClock";
import { createRulesEvm } from "../../../sdk/rules/evmRules";
import { Run } from "../../../sdk/rules/run";
import { ask } from "../../../sdk/site/server";
import { fingerprintOf } from "../../../services/web/daily/places";
import { Replayer } from "../../../services/web/daily/replayer";
import { ReplayQueue } from "../../../services/web/daily/replayQueue";
import { RETAINED_DAYS, RunStore, type RunTables } from "../../../services/web/daily/runStore";
import { codeOf } from "../../support/failures";
import { ticTacToeRules } from "../../support/games/ticTacToeRules";
import { withScene } from "../../support/scenes/layer2Scene";
import { NETWORK, newGuest, startPlaySite } from "../../support/scenes/playScene";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { temporaryFolder } from "../../support/temporaryFolder";

const PUTT_ID = 9;
/** A run of Putt that takes one shot and gives up. */
const SHORT_RUN = encodeLog([Uint8Array.of(0, -100), new Uint8Array()]);
const PUTT = { code: SAMPLE_RULES.Putt, callGas: MAX_CALL_GAS, seed: id("seed") };

/** Starts a site whose clock stands at yesterday's last millisecond, so that no key expires when the day ends. */
async function startSite(scene: Parameters<typeof startPlaySite>[0]) {
  const time = { ms: Math.floor(Date.now() / DAY_MS) * DAY_MS - 1 };
  const { server, player, close } = await startPlaySite(scene, {
    store: { sqlite: join(temporaryFolder("daily-"), "store.sqlite") },
    network: () => ({ ...NETWORK, chainId: 56, games: { ...NETWORK.games, Putt: PUTT_ID } }),
    clock: { ...systemClock, now: () => time.ms, monotonic: () => 0 },
  });
  const ada = await player(0);
  const eve = await player(1);
  const read = <Value = Leaderboard>(path = "") => ask<Value>(server, `/daily/${PUTT_ID}${path}`);
  const { day, seed = "" } = await read();
  /** Submits Ada's run. `signed` changes it before it is signed, and `sent` afterwards. */
  const submit = async (signed = {}, sent = {}, { signer = ada, gameId = PUTT_ID } = {}) => {
    const run = { day, owner: ada.address, log: SHORT_RUN, ...signed };
    const signature = await signer.signText(runMessage(gameId, { seed, ...run }));
    return ask<Leaderboard>(server, `/daily/${PUTT_ID}`, {
      ...run,
      seed: undefined,
      account: ada.account.index,
      signature,
      ...sent,
    });
  };
  return { scene, server, time, ada, eve, day, seed, read, submit, close };
}

const withSite = (test: (site: Awaited<ReturnType<typeof startSite>>) => Promise<void>) => () =>
  withScene(ticTacToeRules, 1_000n, async (scene) => {
    const site = await startSite(scene);
    await test(site).finally(site.close);
  });

describe("Daily challenge API (scores of single-player game runs)", () => {
  it(
    "publishes a run's score at once, but its moves only after the day has ended [DAILY-2]",
    withSite(async ({ time, ada, day, seed, read, submit }) => {
      const own = {
        owner: ada.address,
        rank: 1,
        score: Run.replay(await createRulesEvm(), { ...PUTT, seed }, SHORT_RUN).score,
      };
      expect(await submit()).to.deep.equal({ day, today: day, seed, players: 1, top: [own], own, streak: 1 });
      expect(await codeOf(read(`/${day}/${ada.address}`))).to.equal("DAY_NOT_OVER");
      expect(await codeOf(read(`?day=${day + 1}`))).to.equal("UNKNOWN");
      time.ms++;
      expect(await read<PublishedRun>(`/${day}/${ada.address}`)).to.include({ log: SHORT_RUN, seed, signer: ada.key });
      expect(await codeOf(submit())).to.equal("WRONG_DAY");
      expect(await read(`?player=${ada.address}`))
        .to.include({ day: day + 1, players: 0, streak: 1 })
        .and.not.include({ seed });
    }),
  );

  it(
    "rejects a guest's run with ACCOUNT_REQUIRED [GUEST-1]",
    withSite(async ({ scene, submit }) => {
      const signer = await newGuest(scene);
      const submitted = submit({ owner: signer.address }, { account: signer.account.index }, { signer });
      expect(await codeOf(submitted)).to.equal("ACCOUNT_REQUIRED");
    }),
  );

  it(
    "rejects forged, illegal and oversized runs, and rate-limits a flood of submissions [DAILY-1]",
    withSite(async ({ server, eve, day, read, submit }) => {
      const attempts = {
        FORGED: [
          () => submit({}, {}, { signer: eve }),
          () => submit({}, { account: eve.account.index }, { signer: eve }),
          () => submit({}, {}, { gameId: 1 }),
          () => submit({}, { log: "0x00" }),
          () => submit({ seed: id("another site") }),
        ],
        BAD_REQUEST: [
          () => submit({}, { score: 5_000 }),
          () => submit({ log: "0x0" }),
          () => submit({}, { log: "0X00" }),
        ],
        WRONG_DAY: [() => submit({ day: day + 1 }), () => submit({ day: day - 1 })],
        ILLEGAL_MOVE: ["0x027f7f00", "0x0000", "0x0200"].map((log) => () => submit({ log })),
        RUN_UNFINISHED: [() => submit({ log: "0x" })],
        RUN_TOO_LONG: [() => submit({ log: `0x${"00".repeat(RUN_LIMITS.logBytes + 1)}` })],
        UNKNOWN: [() => ask(server, "/daily/1")],
      };
      for (const [code, some] of Object.entries(attempts)) {
        for (const attempt of some) expect(await codeOf(attempt()), `${attempt}`).to.equal(code);
      }
      expect(await read()).to.include({ players: 0 });
      for (let count = 0; count < 20; count++) await submit({ day: 1 }).catch(() => undefined);
      expect(await codeOf(submit())).to.equal("RATE_LIMITED");
    }),
  );
});

describe("fingerprintOf [DAILY-4]", () => {
  const of = (states: string): string => fingerprintOf([...states].map((state) => Buffer.from(state)));

  it("is the same for a run that is padded with moves that change nothing or are undone", () => {
    for (const padded of ["aabbcd", "abxbcd", "axyabcbcd"]) expect(of(padded), padded).to.equal(of("abcd"));
  });

  it("differs for runs that reach the same end in different ways", () => {
    expect(new Set(["abcd", "acbd", "abd", "axcd"].map(of)).size).to.equal(4);
  });
});

describe("Daily challenge: a run that is queued for verification", () => {
  /** Makes something happen before the next replay starts. */
  function whileQueued(event: () => unknown): void {
    mock.method(
      Replayer.prototype,
      "verify",
      async function (this: Replayer, ...given: Parameters<Replayer["verify"]>) {
        mock.reset();
        await event();
        return this.verify(...given);
      },
    );
  }

  afterEach(() => mock.reset());

  it(
    "is rejected with WRONG_DAY if the day ends before it is verified [DAILY-2]",
    withSite(async ({ time, day, read, submit }) => {
      whileQueued(() => time.ms++);
      expect(await codeOf(submit())).to.equal("WRONG_DAY");
      expect(await read(`?day=${day}`)).to.include({ players: 0 });
    }),
  );

  it(
    "keeps its place if an identical run was submitted later but verified first [DAILY-4]",
    withSite(async ({ time, ada, eve, submit }) => {
      time.ms -= 2;
      whileQueued(async () => {
        time.ms++;
        await submit({ owner: eve.address }, { account: eve.account.index }, { signer: eve });
        time.ms++;
      });
      const { top, players, unlisted } = await submit();
      expect(top.map(({ owner }) => owner)).to.deep.equal([ada.address]);
      expect({ players, unlisted }).to.deep.equal({ players: 2, unlisted: 1 });
    }),
  );
});

describe("ReplayQueue (daily challenge verification) [DAILY-3]", () => {
  /** Queues one job from each host at once, and returns the turn or the error code of each job. */
  function outcomes(queue: ReplayQueue, hosts: readonly number[], owner?: string) {
    let turn = 0;
    const submitters = hosts.map((host, at) => ({ id: `${at}`, owner: owner ?? `${at}`, address: `127.0.0.${host}` }));
    return Promise.all(submitters.map((each) => queue.run(each, async () => ++turn).catch(({ code }) => code)));
  }

  it("limits an account to two pending jobs, even if they come from different IP addresses", async () => {
    const queue = new ReplayQueue();
    for (let round = 0; round < 2; round++) {
      expect(await outcomes(queue, [1, 2, 3], "ada")).to.deep.equal([1, 2, "RATE_LIMITED"]);
    }
  });

  it("limits an IP address to eight pending jobs, even if they come from different accounts", async () => {
    expect((await outcomes(new ReplayQueue(), Array<number>(9).fill(1))).slice(7)).to.deep.equal([8, "RATE_LIMITED"]);
  });

  it("drops the newest job of the IP address with the most jobs when the queue is full", async () => {
    expect(await outcomes(new ReplayQueue(5), [1, 1, 2, 2, 2, 3])).to.deep.equal([1, 4, 2, 5, "BUSY", 3]);
  });

  it("rejects a new job with BUSY when the queue is full and no IP address has more jobs than the sender's", async () => {
    expect(await outcomes(new ReplayQueue(2), [1, 2, 3, 1])).to.deep.equal([1, 2, "BUSY", "BUSY"]);
  });
});

describe("Replayer (daily challenge verification) [DAILY-3]", () => {
  let replayer: Replayer;
  const replay = (address: string, setup = PUTT, log = SHORT_RUN) =>
    replayer.verify({ id: address, owner: address, address }, setup, log);

  before(() => {
    replayer = new Replayer();
  });
  after(() => replayer.close());

  it("aborts a run whose rules contract loops forever or whose game never ends", async () => {
    expect(await codeOf(replay("127.0.0.1", { ...PUTT, code: "0x5b5f56" }))).to.equal("RULES_FAILED");
    // These rules burn gas by touching high memory. They return "not over" to `outcome`, and otherwise a state.
    const burn = "620800005150";
    const branch = `5f3560e01c63${id("outcome(bytes)").slice(2, 10)}14602157`;
    const code = `0x${burn}${branch}60205f52600160205260605ff35b6040602052600160405260805ff3`;
    expect(await codeOf(replay("127.0.0.1", { ...PUTT, code }, `0x${"00".repeat(10)}`))).to.equal("RUN_UNFINISHED");
    expect(await codeOf(replay("127.0.0.1", { ...PUTT, code }, `0x${"00".repeat(100)}`))).to.equal("RUN_TOO_LONG");
  });

  it("accepts a run while 30 other IP addresses have filled their queues", async () => {
    const flood = Array.from({ length: 240 }, (_, at) =>
      replayer.verify({ id: `${at}`, owner: `${at}`, address: `127.0.1.${at % 30}` }, PUTT, SHORT_RUN),
    );
    await Promise.all([...flood, replay("127.0.0.3")]);
  });

  it("returns one score for three submissions of the same queued game run, and still verifies a different run by that player", async () => {
    const retries = Array.from({ length: 3 }, () => replay("127.0.0.4"));
    expect(await codeOf(replay("127.0.0.4", PUTT, "0x"))).to.equal("RUN_UNFINISHED");
    expect(new Set(await Promise.all(retries)).size).to.equal(1);
  });

  it("verifies another IP address's run ahead of a flooding client's backlog, and limits that backlog", async () => {
    const order: string[] = [];
    const addresses = ["127.0.0.2", "127.0.0.2", "127.0.0.2", "127.0.0.3"];
    await Promise.all(
      addresses.map((address, at) =>
        replay(address, { ...PUTT, callGas: PUTT.callGas + at }).then(
          () => order.push(address),
          ({ code }) => order.push(code),
        ),
      ),
    );
    expect(order).to.deep.equal(["RATE_LIMITED", "127.0.0.2", "127.0.0.3", "127.0.0.2"]);
  });
});

for (const kind of ["SQLite", "PostgreSQL"]) {
  describe(`Daily challenge RunStore (${kind})`, () => {
    let postgres: LocalPostgres | undefined;
    let engine: SqlEngine<RunTables>;
    let store: RunStore;
    let count = 0;
    const add = (owner: string, day: number, score: number, address = "home", gameId = 1) =>
      store.add(
        { id: gameId, versions: [1, 2] },
        { owner, day, score, log: `${score}`, fingerprint: owner, signer: "", signature: "" },
        address,
        ++count,
      );
    const scores = (day: number, owner?: string) => store.scores({ id: 1 }, day, owner);

    before(async () => {
      postgres = kind === "SQLite" ? undefined : await startPostgres();
      engine = openEngine(
        postgres ? { postgres: await postgres.createDatabase("runs") } : { sqlite: ":memory:" },
        () => undefined,
      );
      store = new RunStore(engine, 3);
    });
    beforeEach(() => store.sweep(1_000));
    after(() => engine.close().finally(() => postgres?.stop()));

    it("stores one seed per day, even if two servers generate it at the same time", async () => {
      const [one, other] = await Promise.all([store, store].map((each) => each.drawSeed(1)));
      expect(one)
        .to.equal(other)
        .and.not.equal(await store.drawSeed(2));
    });

    it("keeps each player's best score, and gives equal scores the same rank", async () => {
      await store.drawSeed(1);
      for (const [owner, score] of [
        ["a", 1],
        ["b", 7],
        ["a", 7],
        ["b", 7],
        ["a", 2],
        ["c", 0],
      ] as const) {
        await add(owner, 1, score);
      }
      const { top, own, players } = await scores(1, "c");
      expect(top.map(({ rank, owner }) => rank + owner)).to.deep.equal(["1b", "1a", "3c"]);
      expect([own, players]).to.deep.equal([top[2], 3]);
      expect(await store.find(1, 1, "a")).to.include({ score: 7, log: "7" });
    });

    describe("places [DAILY-4]", () => {
      const submit = (owner: string, score: number, address: string, fingerprint: string) =>
        store.add(
          { id: 1 },
          { fingerprint, log: owner, owner, day: 1, score, signer: "", signature: "" },
          address,
          ++count,
        );
      const places = async (): Promise<string[]> => (await scores(1)).top.map(({ rank, owner }) => rank + owner);

      it("lists a run once if 25 accounts at one IP address submit it", async () => {
        for (let copy = 0; copy < 25; copy++) await submit(`copy${copy}`, 900, "home", "first");
        await submit("honest", 900, "away", "second");
        expect(await places()).to.deep.equal(["1copy0", "1honest"]);
        const { own, ...board } = await scores(1, "copy7");
        expect(board).to.include({ players: 26, unlisted: 24, streak: 1 });
        expect(own).to.include({ score: 900, isUnlisted: true });
      });

      it("lists a run once if different IP addresses submit different logs with its fingerprint", async () => {
        for (const owner of "zyx") await submit(owner, 9, owner, "same");
        await submit("a", 5, "a", "other");
        expect(await places()).to.deep.equal(["1z", "2a"]);
        expect((await scores(1, "a")).own).to.deep.equal({ owner: "a", score: 5, rank: 2 });
      });

      it("lists only the three best of an IP address's different runs", async () => {
        for (let score = 10; score < 40; score++) await submit(`p${score}`, score, "home", `${score}`);
        await submit("honest", 1, "away", "other");
        expect(await places()).to.deep.equal(["1p39", "2p38", "3p37", "4honest"]);
      });

      it("gives the place to the next identical run if the first player's IP address has no place left", async () => {
        for (const score of [9, 8, 7, 6]) await submit(`p${score}`, score, "home", `${score}`);
        await submit("away", 6, "away", "6");
        expect(await places()).to.deep.equal(["1p9", "2p8", "3p7", "4away"]);
      });

      it("gives the place to the next identical run if another server stores a better run of the first player", async () => {
        for (const owner of "ab") await submit(owner, 5, owner, "first");
        expect(await places()).to.deep.equal(["1a"]);
        const better = { owner: "a", day: 1, score: 6, log: "", fingerprint: "second", signer: "", signature: "" };
        await new RunStore(engine).add({ id: 1 }, better, "a", 0);
        expect(await places()).to.deep.equal(["1a", "2b"]);
      });
    });

    it("continues a player's daily streak across game versions, and ends it after a missed day", async () => {
      await add("a", 1, 1);
      await add("a", 2, 1, "home", 2);
      for (const day of [3, 3, 6]) await add("a", day, count);
      const streaks = await Promise.all([3, 4, 5, 6].map(async (day) => (await scores(day, "a")).streak));
      expect(streaks).to.deep.equal([3, 3, 0, 1]);
    });

    for (const [version, shown] of [
      [1, 1],
      [2, 3],
    ] as const) {
      it(`continues a streak begun in game version ${version} after a day on which version 2 was played without the list of versions`, async () => {
        for (const day of [1, 2]) await add("a", day, 1, "home", version);
        await store.add(
          { id: 2 },
          { owner: "a", day: 3, score: 1, log: "", fingerprint: "", signer: "", signature: "" },
          "home",
          0,
        );
        expect(await store.scores({ id: 2 }, 3, "a")).to.include({ streak: shown });
        expect(await store.scores({ id: 2, versions: [1, 2] }, 3, "a")).to.include({ streak: 3 });
        await add("a", 4, 1, "home", 2);
        await store.sweep(4 + RETAINED_DAYS);
        expect(await scores(4, "a")).to.include({ streak: 4 });
      });
    }

    it("deletes an IP address's game runs from earlier days first, then its lowest scores, when the store is over its limit", async () => {
      await add("a", 1, 99);
      for (const [owner, score] of Object.entries({ v: 1, w: 9, x: 7, y: 8, z: 2 })) await add(owner, 2, score);
      await store.sweep(2);
      expect((await scores(2)).top.map(({ score }) => score)).to.deep.equal([9, 8, 7]);
    });

    it("deletes expired runs, and evicts runs of the IP address with the most runs when the store is over its limit", async () => {
      await add("a", 1, 1);
      for (const owner of "vwxyz") await add(owner, 2, 9, "flood");
      const players = async (): Promise<number[]> => [(await scores(1)).players, (await scores(2)).players];
      await store.sweep(1 + RETAINED_DAYS);
      expect(await players()).to.deep.equal([1, 2]);
      await store.sweep(2 + RETAINED_DAYS);
      expect(await players()).to.deep.equal([0, 2]);
    });
  });
}
