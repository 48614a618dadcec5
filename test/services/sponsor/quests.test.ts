import { expect } from "chai";
import { expectedProgress } from "../../../protocol/progress/questProgress";
import { wordToHex } from "../../../protocol/hex";
import { GUEST_MARK } from "../../../protocol/layer2/guest";
import { sendOnce, type Call, type SendDeps } from "../../../relayer/layer2/contract/sendOnce";
import { openPostgres } from "../../../runtime/sql/postgres";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { Budget, EVERYBODY } from "../../../services/sponsor/budget";
import { Quests } from "../../../services/sponsor/quests";
import { sponsorSettings } from "../../../services/sponsor/sponsorConfig";
import type { SponsorDeps } from "../../../services/sponsor/sponsorDeps";
import { GWEI, openTables, type SponsorDb } from "../../../services/sponsor/sponsorTables";
import { codeOf } from "../../support/failures";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";

const DAY_MS = 86_400_000;
const PROOF = "0x01";
const BROKEN = "0xbad0";
/** The leaf of the only table at which the opponent is a bot. */
const WITH_BOT = 199;
/** The leaves of the tables at which the player, and the opponent, is a guest. */
const WITH_GUEST = [197, 198];
const TERMS = { gameId: 1n, until: 2n ** 39n, claims: 9n, played: 0n, won: 1n, achievements: 0n };
const { signal } = new AbortController();
const ownerOf = (player: number): string => `0x${`${player}`.padStart(40, "0")}`;

describe("Sponsor: claiming quest rewards for players (PostgreSQL)", () => {
  let server: LocalPostgres;
  let engine: SqlEngine;
  let db: SponsorDb;

  before(async () => {
    server = await startPostgres();
    engine = openPostgres(await server.createDatabase("quests"), () => undefined);
    db = await openTables(engine);
  });
  afterEach(async () => {
    for (const table of ["sponsor_seats", "sponsor_questers", "sponsor_spending"] as const) {
      await db.deleteFrom(table).execute();
    }
  });
  after(() => engine.close().then(() => server.stop()));

  /** Player `n` sits at the tables from `100 * n` on. A network address can pay for one quest with its reward gas. */
  function scene(estimate: (key: string) => bigint = () => 100_000n, succeeded = true) {
    const world = {
      paymentGas: 21_000n,
      now: DAY_MS,
      final: 1n,
      ended: [] as object[],
      sent: [] as string[],
      readers: [] as string[],
    };
    const clock = { now: () => world.now, monotonic: () => world.now };
    const send = (key: string, call: Call) => {
      const deps = {
        rollup: {},
        store: { transactions: { find: async () => undefined } },
        reader: { estimateGas: async () => estimate(key) },
        txManager: {
          submit: async () => ({ succeeded: world.sent.push(key) > 0 && (succeeded || call.data === PROOF) }),
        },
      };
      return sendOnce(deps as unknown as SendDeps, key, call, signal);
    };
    const view = async (_abi: unknown, to: string, name: string, args: readonly unknown[]) => {
      if (name === "hasClaimed") return succeeded && world.sent.includes(`quest ${args.join(" ")}`);
      if (name === "depositPrice") return GWEI;
      if (to === BROKEN) throw new Error("malformed answer");
      return name === "questOf" ? { terms: TERMS, since: 0n, claimed: 0n } : [true, [10_000n, 0n]];
    };
    const forVisitor = ({ id }: { readonly id: string }) => ({
      view: (...call: Parameters<typeof view>) => {
        world.readers.push(id);
        return view(...call);
      },
    });
    const session = async (leaf: number) => ({
      phase: "running",
      opening: BigInt(leaf),
      lifeSeconds: 1_000 * leaf,
      game: { gameId: 1n },
      stake: 0n,
      players: [
        { owner: ownerOf(Math.floor(leaf / 100)), account: Number(leaf === WITH_GUEST[0]) },
        { owner: leaf === WITH_BOT ? "bot" : "person", account: Number(leaf === WITH_GUEST[1]) },
      ],
    });
    /** Only account 1 is a guest's. */
    const account = async (index: number) => ({ keys: [{ asset: index === 1 ? GUEST_MARK : 0 }] });
    /** Only players from number 50 on have no BNB. */
    const balanceOf = async (owner: string) => (Number(owner.slice(-2)) < 50 ? 10n ** 18n : 0n);
    const budget = new Budget(
      db,
      { ...sponsorSettings.parse({}), stake: 0n, dailyGas: 16_500_000n * GWEI, ipPercent: 10 },
      clock,
    );
    const node = { batch: 0, leafReads: 0 };
    /** Runs a read against a replica without finished tables, and answers a search for those with `world.ended`. */
    const between = async (read: (follower: object) => unknown) => {
      const ledger = {
        committedLeaf: () => {
          node.leafReads += 1;
        },
      };
      const result = read({
        replica: { ledger, at: { hash: `${node.batch}` }, final: { batch: { number: world.final } } },
      });
      return Array.isArray(result) ? world.ended.splice(0) : result;
    };
    const quests = new Quests({
      db,
      clock,
      config: { games: [1], bots: { bot: "easy" } },
      sequencer: { session, account },
      log: { info: () => undefined },
      budget,
      account: {
        send,
        view,
        forVisitor,
        balanceOf,
        paymentGas: async () => world.paymentGas,
        costOf: async (gas: bigint) => gas * GWEI,
      },
      runner: { between },
    } as unknown as SponsorDeps);
    const sit = (leaf: number, client = `${leaf}`) =>
      quests.request(1n, leaf, 0, { id: client, address: client }, signal);
    const win = async (player: number, rules = "0x"): Promise<void> => {
      const owner = ownerOf(player);
      const opening = `${100 * player}`;
      await sit(100 * player);
      world.ended.push({
        player: { quest: 1n, owner },
        owner,
        opening,
        seat: 0,
        gameId: 1n,
        time: 1n,
        batch: 1n,
        rules,
        proof: PROOF,
      });
    };
    const claims = () => world.sent.filter((key) => key.startsWith("quest")).map((key) => Number(key.slice(-2)));
    return { quests, world, node, budget, sit, win, claims, step: () => quests.step(signal).catch(() => undefined) };
  }

  it("rejects a guest's game, and a game against a guest, with NOT_SPONSORED [GUEST-2]", async () => {
    for (const leaf of WITH_GUEST) expect(await codeOf(scene().sit(leaf))).to.equal("NOT_SPONSORED");
    expect(await db.selectFrom("sponsor_seats").selectAll().execute()).to.deep.equal([]);
  });

  it("rejects a game against a bot with NOT_SPONSORED [BOTS-6]", async () => {
    expect(await codeOf(scene().sit(WITH_BOT))).to.equal("NOT_SPONSORED");
    expect(await db.selectFrom("sponsor_seats").selectAll().execute()).to.deep.equal([]);
  });

  it("lists a game as pending until its totals include it, so that a page's expected progress never changes", async () => {
    const { quests, win, step } = scene();
    const ended = [{ sessionId: wordToHex(100n), hasWon: true, achievements: "0" }];
    const expected = async () => (await quests.progress(ownerOf(1))).map((each) => expectedProgress(each, ended));
    await win(1);
    const seat = await db.selectFrom("sponsor_seats").selectAll().executeTakeFirstOrThrow();
    expect(await expected()).to.deep.equal([{ played: 1, won: 1, achievements: "0", isPending: true }]);
    await step();
    const counted = [{ played: 1, won: 1, achievements: "0", isPending: false }];
    expect(await expected()).to.deep.equal(counted);
    // A game is stored before its seat is deleted, so a request can find both.
    await db.insertInto("sponsor_seats").values(seat).execute();
    expect(await expected()).to.deep.equal(counted);
  });

  it("enforces an IP address's budget when several requests arrive at the same time", async () => {
    const { sit } = scene();
    const responses = await Promise.allSettled([1, 2, 3, 4, 5, 6].map((player) => sit(100 * player, "thief")));
    expect(responses.filter(({ status }) => status === "fulfilled")).to.have.length(1);
  });

  it("charges the BNB gift that comes with a reward to the requesting IP address's budget in advance, but not to the total budget", async () => {
    const { sit, budget } = scene();
    await sit(100, "thief");
    expect(await budget.spent("quests")).to.equal(550_000n * GWEI);
    expect(await budget.spent("quests", "thief")).to.equal((550_000n + 800_002n) * GWEI);
  });

  it("still tracks a player's game for a quest after an attacker asks it to track 19 longer-running games for that player", async () => {
    const { sit } = scene();
    await sit(100);
    for (let leaf = 101; leaf < 120; leaf++) await sit(leaf, "thief").catch(() => undefined);
    const seats = await db.selectFrom("sponsor_seats").select("leaf").execute();
    expect(seats.map(({ leaf }) => leaf))
      .to.include(100n)
      .and.have.length(8 + 5);
  });

  it("reads the chain once per quest and player, and charges the RPC calls to the requesting client [SPONSOR-8]", async () => {
    const { world, sit } = scene();
    for (const leaf of [100, 100, 101, 200]) await sit(leaf);
    expect(world.readers).to.deep.equal(["100", "100", "200"]);
  });

  it("still claims quests for other players if one table's rules contract fails", async () => {
    const { win, step, claims } = scene();
    await win(1, BROKEN)
      .then(() => win(2))
      .then(step);
    expect(claims()).to.deep.equal([2]);
  });

  it("still claims one player's reward while the claims of four other players keep failing", async () => {
    const { win, step, claims } = scene((key) => {
      if (!key.endsWith("5")) throw new Error("out of gas");
      return 100_000n;
    });
    for (const player of [1, 2, 3, 4, 5]) await win(player);
    await step().then(step);
    expect(claims()).to.deep.equal([5]);
  });

  it("sends gas money with a reward once, only to a player without BNB, and on the next day if the budget is spent", async () => {
    const { world, budget, win, step, claims } = scene((key) => (key.startsWith("reward") ? 21_000n : 100_000n));
    const given = () => world.sent.filter((key) => key.startsWith("reward")).map((key) => Number(key.slice(-2)));
    await win(1).then(() => win(50));
    await budget.spend("quests", EVERYBODY, await budget.left("quests"));
    await step();
    expect([claims().sort(), given()]).to.deep.equal([[1, 50], []]);
    for (const spent of [800_002n * GWEI, 0n]) {
      world.now += DAY_MS;
      await step();
      expect([given(), await budget.spent("quests")]).to.deep.equal([[50], spent]);
    }
  });

  for (const [paymentGas, estimate, isSent] of [
    [200_000n, 200_000n, true],
    [21_000n, 200_000n, false],
  ] as const) {
    it(`${isSent ? "sends" : "does not send"} gas money that needs ${estimate} gas if a plain payment needs ${paymentGas}`, async () => {
      const { world, win, step } = scene((key) => (key.startsWith("reward") ? estimate : 100_000n));
      world.paymentGas = paymentGas;
      await win(50).then(step);
      expect(world.sent.some((key) => key.startsWith("reward"))).to.equal(isSent);
    });
  }

  it("sends no transaction whose gas estimate is too high", async () => {
    const { world, win, step } = scene(() => 2_000_000n);
    await win(1).then(step);
    expect(world.sent).to.deep.equal([]);
  });

  it("does not resend a claim that passed gas estimation but reverted on chain", async () => {
    const { world, win, step, claims } = scene(undefined, false);
    await win(1).then(step);
    world.now += DAY_MS;
    await step();
    expect(claims()).to.deep.equal([1]);
  });

  it("rereads the games that it tracks for quests only after a new rollup batch or a new tracking request", async () => {
    const { node, sit, step } = scene();
    const readsOfStep = async (): Promise<number> => {
      node.leafReads = 0;
      await step();
      return node.leafReads;
    };
    await sit(100);
    expect(await readsOfStep()).to.equal(1);
    expect(await readsOfStep()).to.equal(0);
    await sit(200);
    expect(await readsOfStep()).to.equal(2);
    node.batch += 1;
    expect(await readsOfStep()).to.equal(2);
    expect(await readsOfStep()).to.equal(0);
  });

  it("still claims the reward if the game ends 89 days after the player's request and its batch becomes final a week later", async () => {
    const { world, win, step, claims } = scene();
    await win(1);
    world.now = world.now + 89 * DAY_MS;
    world.final = 0n;
    await step();
    world.now = world.now + 7 * DAY_MS;
    world.final = 1n;
    await step();
    expect(claims()).to.deep.equal([1]);
  });
});
