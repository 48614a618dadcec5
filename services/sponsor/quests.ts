import { hexlify } from "ethers";
import { HOUR_MS } from "../../protocol/durations";
import type { ProvenLeaf } from "../../relayer/layer2/replica/replica";
import type { Returned } from "../../protocol/contractAbi";
import { GAME_RULES } from "../../protocol/abi/gameRules";
import { GAME_QUESTS, type GameQuestsAbi } from "../../protocol/abi/gameQuests";
import type { QuestProgress } from "../../protocol/api/siteNetwork";
import { whyUncounted } from "../../protocol/progress/countedGames";
import { isQuestWin, sumOf } from "../../protocol/progress/questProgress";
import { wordToHex } from "../../protocol/hex";
import { isGuest } from "../../protocol/layer2/guest";
import { abiBatch } from "../../relayer/layer2/contract/rollupCalls";
import type { Follower } from "../../relayer/layer2/follower/follower";
import { ReadCache } from "../../runtime/chain/readCache";
import { ContractRevert } from "../../runtime/errors";
import { HttpError, notFound } from "../../runtime/http/httpError";
import { backoffMs } from "../../sdk/backoff";
import type { L2Session } from "../../sdk/layer2/sequencerApi";
import { Mutex } from "../../sdk/mutex";
import { lacking, type Counted } from "./questGames";
import { RewardGas } from "./rewardGas";
import { UNAFFORDABLE, succeeded } from "./sponsorAccount";
import { settleAll, shareOf, type Requester, type SponsorDeps } from "./sponsorDeps";

/** Gas of `recordLayer2Session`, and of `claimQuest`, rounded up. */
const GAS = { record: 300_000n, claim: 250_000n } as const;
/**
 * Highest gas estimates that the sponsor accepts. The caps are needed because recording a game runs the game
 * developer's code, and claiming a quest runs the player's.
 */
const MAX_GAS = { record: 1_500_000n, claim: 500_000n } as const;
/** Maximum total number of games, wins and achievements that a sponsored quest may require. */
const MAX_STEPS = 20;
/**
 * Number of tables that are tracked for one player and quest at no extra charge. For each additional table, the client
 * is charged the gas of recording one game.
 */
const MAX_SEATS = 8;
const AT_ONCE = 4;
/** Time for which a player's counted games are stored. */
const RETENTION_MS = 90 * 24 * HOUR_MS;
const RETRY_MS = 5_000;
/** Time for which requests share the result of reading a quest. */
const QUEST_CACHE_MS = 60_000;

type Viewer = Pick<SponsorDeps["account"], "view">;
type Quest = Returned<GameQuestsAbi, "questOf">;

interface Player {
  readonly quest: bigint;
  readonly owner: string;
}

type Seat = Player & { readonly opening: string; readonly leaf: bigint; readonly seat: bigint };

/**
 * Claims quest rewards on behalf of players. It stores proofs of their layer 2 games until the batches are final, and
 * then claims the quests that those games complete.
 */
export class Quests {
  private readonly mutex = new Mutex();
  private readonly quests: ReadCache<Quest | undefined>;
  private readonly gas: RewardGas;
  /** The hash of the batch at which all seats were last examined. A game can end only in a new batch. */
  private examined: string | undefined;

  constructor(private readonly deps: SponsorDeps) {
    this.quests = new ReadCache(QUEST_CACHE_MS, deps.clock);
    this.gas = new RewardGas(deps);
  }

  /**
   * Registers a player's running table, so that its game counts towards a quest. For the player's first table in a
   * quest, the gas of the entire claim and the gas that comes with the reward are charged to the daily limit of the
   * client's IP address.
   *
   * Throws NOT_SPONSORED, UNKNOWN_TABLE, RATE_LIMITED, or the errors of `Budget.demand`.
   */
  async request(quest: bigint, leaf: number, seat: number, client: Requester, signal: AbortSignal): Promise<void> {
    const { sequencer, config, account, clock } = this.deps;
    const session = await sequencer.session(leaf).catch(() => undefined);
    const owner = session?.phase === "running" ? session.players[seat]?.owner : undefined;
    if (session === undefined || owner === undefined) {
      throw notFound("UNKNOWN_TABLE", "No running table has this seat.");
    }
    const owners = session.players.map((each) => each.owner);
    if (whyUncounted(config, owners, await this.hasGuest(session)) !== undefined) {
      throw new HttpError(
        409,
        "NOT_SPONSORED",
        "Only games between different people with accounts count toward quests.",
      );
    }
    const player = { quest, owner };
    const terms = config.games.includes(Number(session.game.gameId))
      ? await this.openFor(client, player, signal)
      : undefined;
    if (terms?.gameId !== session.game.gameId || lacking(terms, []) > MAX_STEPS) {
      throw new HttpError(
        409,
        "NOT_SPONSORED",
        "The quest must be a short quest of a listed game that this player can still claim.",
      );
    }
    const until = BigInt(clock.now() + 1_000 * session.lifeSeconds + HOUR_MS);
    const row = { ...player, opening: `${session.opening}`, leaf: BigInt(leaf), seat: BigInt(seat), until };
    const costs = {
      first: await account.costOf(GAS.claim + GAS.record * BigInt(lacking(terms, [])), signal),
      further: await account.costOf(GAS.record, signal),
      // The player's balance does not count, because it can be emptied before the claim.
      gift: await this.gas.maxCost(signal),
    };
    // Without the mutex, concurrent requests would all pass the same budget check.
    await this.mutex.runExclusive(() => this.watch(row, shareOf(client), costs));
  }

  /** Returns true if a guest sits at a table. Throws BUSY if the sequencer is unavailable. */
  private async hasGuest({ stake, players }: L2Session): Promise<boolean> {
    if (stake !== 0n) return false;
    const accounts = await Promise.all(players.map(({ account }) => this.deps.sequencer.account(account))).catch(() => {
      throw new HttpError(503, "BUSY", "The sequencer is unavailable. Try again later.");
    });
    return accounts.some((account) => account !== undefined && isGuest(account));
  }

  /**
   * Stores a seat to track, and charges the budget if necessary. A new seat never replaces an existing one, because
   * anyone can give a player seats through `ChangeOwner`.
   */
  private async watch(
    seat: Seat & { until: bigint },
    client: string,
    costs: Record<"first" | "further" | "gift", bigint>,
  ) {
    const { db, budget, clock } = this.deps;
    const player = { quest: seat.quest, owner: seat.owner };
    const own = await db
      .selectFrom("sponsor_seats")
      .select("opening")
      .where((where) => where.and(player))
      .execute();
    if (own.some(({ opening }) => opening === seat.opening)) return;
    const isFirst = (await this.rowOf(player)) === undefined;
    if (isFirst || own.length >= MAX_SEATS) {
      const [cost, gift] = isFirst ? [costs.first, costs.gift] : [costs.further, 0n];
      await budget.demand("quests", client, cost + gift);
      await budget.spend("quests", client, cost);
      await budget.spendAhead("quests", client, gift);
    }
    const row = {
      ...player,
      until: BigInt(clock.now() + RETENTION_MS),
      games: "[]",
      batch: 0n,
      tried: 0n,
      retry_at: 0n,
    };
    await db
      .insertInto("sponsor_questers")
      .values(row)
      .onConflict((each) => each.doNothing())
      .execute();
    await db
      .insertInto("sponsor_seats")
      .values(seat)
      .onConflict((each) => each.doNothing())
      .execute();
    // The game may have ended in a batch that was examined during this request.
    this.examined = undefined;
  }

  async progress(owner: string): Promise<readonly QuestProgress[]> {
    const { db } = this.deps;
    // Read seats first. A game is stored before its seat is deleted, so the response has at least one of the two.
    const seats = await db
      .selectFrom("sponsor_seats")
      .select(["quest", "opening"])
      .where("owner", "=", owner)
      .execute();
    const rows = await db
      .selectFrom("sponsor_questers")
      .select(["quest", "games"])
      .where("owner", "=", owner)
      .execute();
    return rows.map(({ quest, games }) => {
      const counted = JSON.parse(games) as Counted[];
      const pending = seats
        .filter((seat) => seat.quest === quest && !counted.some(({ opening }) => opening === seat.opening))
        .map(({ opening }) => wordToHex(BigInt(opening)));
      return { quest: Number(quest), ...sumOf(counted), pending };
    });
  }

  /** Counts the games that have ended, and claims the completed quests whose batches are final. */
  async step(signal: AbortSignal): Promise<void> {
    const { db, runner, clock } = this.deps;
    const seen = await runner.between(({ replica }) => ({ hash: replica.at.hash, final: replica.final.batch.number }));
    if (seen === undefined) return;
    const now = BigInt(clock.now());
    // If the rules contract fails for one table, the other tables must still get their proofs and claims.
    const failures: unknown[] = [];
    const fail = (error: unknown): void => {
      failures.push(error);
      this.examined = undefined;
    };
    if (this.examined !== seen.hash) {
      this.examined = seen.hash;
      await this.countEnded(now, fail, signal).catch(fail);
    }
    const due = db.selectFrom("sponsor_questers").selectAll().where("batch", ">", 0n).where("batch", "<=", seen.final);
    const rows = await due.where("retry_at", "<=", now).orderBy("retry_at").limit(AT_ONCE).execute();
    await settleAll(rows.map((row) => this.claim(row, signal)));
    if (failures.length > 0) throw failures[0];
  }

  private async countEnded(now: bigint, fail: (error: unknown) => void, signal: AbortSignal): Promise<void> {
    const { db, runner } = this.deps;
    for (const table of ["sponsor_seats", "sponsor_questers"] as const) {
      await db.deleteFrom(table).where("until", "<", now).execute();
    }
    const seats = await db.selectFrom("sponsor_seats").selectAll().execute();
    const ended = await runner.between((node) => seats.flatMap((seat) => endOf(node, seat) ?? []));
    if (ended === undefined) this.examined = undefined;
    for (const each of ended ?? []) await this.count(each, signal).catch(fail);
  }

  private async count(ended: NonNullable<ReturnType<typeof endOf>>, signal: AbortSignal): Promise<void> {
    const { db, account, clock } = this.deps;
    const { player, opening, seat, rules, state, proof, batch } = ended;
    const row = await this.rowOf(player);
    const { terms, since } = await this.questOf(player.quest, signal);
    if (row !== undefined && ended.owner === player.owner && ended.gameId === terms.gameId && ended.time >= since) {
      const [, shares] = await account.view(GAME_RULES, rules, "outcome", [state], signal);
      const bits =
        terms.achievements === 0n
          ? []
          : await account.view(GAME_RULES, rules, "achievements", [state], signal).catch(orRevert);
      const hasWon = isQuestWin(shares, seat);
      const before = (JSON.parse(row.games) as Counted[]).filter((game) => game.opening !== opening);
      const games = [...before, { opening, hasWon, achievements: `${[...(bits ?? [])][seat] ?? 0n}`, proof }];
      if (lacking(terms, games) < lacking(terms, before)) {
        await this.update(player, {
          until: BigInt(clock.now() + RETENTION_MS),
          games: JSON.stringify(games),
          batch: lacking(terms, games) === 0 ? batch : 0n,
        });
      }
    }
    await db
      .deleteFrom("sponsor_seats")
      .where((where) => where.and({ ...player, opening }))
      .execute();
  }

  /**
   * Records a player's games on layer 1 and claims the quest. A claim that would revert is retried later, because the
   * game's developer may fix the quest. A claim that reverted on chain, and so has cost gas, is not retried.
   */
  private async claim({ quest, owner, games, tried }: Player & { games: string; tried: bigint }, signal: AbortSignal) {
    const { account, config, clock, log } = this.deps;
    const player = { quest, owner };
    const counted = JSON.parse(games) as Counted[];
    // Schedule the retry first, so that a claim that throws does not block the others.
    const pause = backoffMs(Number(tried), { firstMs: RETRY_MS, maxMs: HOUR_MS });
    await this.update(player, { tried: tried + 1n, retry_at: BigInt(clock.now() + pause) });
    if (await this.hasClaimed(player, signal)) return this.finish(player, signal);
    if (this.termsIfRunning(await this.questOf(quest, signal).catch(orRevert)) === undefined) {
      return this.update(player, { batch: 0n });
    }
    for (const { opening, proof } of counted) {
      const call = { to: config.quests, data: proof, maxGas: MAX_GAS.record };
      const sent = await account.send(`record ${opening} ${owner}`, call, signal);
      if (sent === UNAFFORDABLE) return;
      if (typeof sent !== "string" && !succeeded(sent)) return this.update(player, { batch: 0n });
    }
    const sessions = counted.map(({ opening }) => BigInt(opening)).sort((a, b) => (a < b ? -1 : 1));
    const data = GAME_QUESTS.encodeFunctionData("claimQuest", [quest, owner, sessions]);
    const sent = await account.send(
      `quest ${quest} ${owner}`,
      { to: config.quests, data, maxGas: MAX_GAS.claim },
      signal,
    );
    if (typeof sent === "string") return;
    if (!succeeded(sent)) return this.update(player, { batch: 0n });
    log.info(player, "quest claimed");
    await this.finish(player, signal);
  }

  /** Gives a player the gas to use a reward that has been claimed. Until that is done, the quest stays due. */
  private async finish(player: Player, signal: AbortSignal): Promise<void> {
    if (await this.gas.give(player.quest, player.owner, signal)) await this.update(player, { batch: 0n });
  }

  /**
   * Returns a quest's terms if the player can still claim it, with as few chain reads as possible. `claim` checks again
   * before it pays.
   */
  private async openFor(client: Requester, player: Player, signal: AbortSignal): Promise<Quest["terms"] | undefined> {
    const chain = this.deps.account.forVisitor(client);
    const found = await this.quests.get(`${player.quest}`, () =>
      this.questOf(player.quest, signal, chain).catch(orRevert),
    );
    const terms = this.termsIfRunning(found);
    const row = await this.rowOf(player);
    // A player whose stored games do not complete the quest was checked when the first table was registered.
    if (terms === undefined || (row && lacking(terms, JSON.parse(row.games) as Counted[]) > 0)) return terms;
    return (await this.hasClaimed(player, signal, chain)) ? undefined : terms;
  }

  private termsIfRunning(quest: Quest | undefined): Quest["terms"] | undefined {
    if (quest === undefined || quest.claimed === quest.terms.claims) return undefined;
    return quest.terms.until < this.deps.clock.now() / 1_000 ? undefined : quest.terms;
  }

  private hasClaimed(
    { quest, owner }: Player,
    signal: AbortSignal,
    chain: Viewer = this.deps.account,
  ): Promise<boolean> {
    return chain.view(GAME_QUESTS, this.deps.config.quests, "hasClaimed", [quest, owner], signal);
  }

  private questOf(quest: bigint, signal: AbortSignal, chain: Viewer = this.deps.account): Promise<Quest> {
    return chain.view(GAME_QUESTS, this.deps.config.quests, "questOf", [quest], signal);
  }

  private rowOf(player: Player) {
    return this.deps.db
      .selectFrom("sponsor_questers")
      .select("games")
      .where((where) => where.and(player))
      .executeTakeFirst();
  }

  private async update(
    player: Player,
    change: { until?: bigint; games?: string; batch?: bigint; tried?: bigint; retry_at?: bigint },
  ) {
    await this.deps.db
      .updateTable("sponsor_questers")
      .set(change)
      .where((where) => where.and(player))
      .execute();
  }
}

function orRevert(error: unknown): undefined {
  if (error instanceof ContractRevert) return undefined;
  throw error;
}

/**
 * If the game at a tracked seat has been paid out as of the latest batch, returns its details and a proof against that
 * batch. The proof has to be built promptly, because the session's leaf is reused an hour later.
 */
function endOf({ replica }: Follower, { quest, owner, opening, leaf, seat: number }: Seat) {
  const { ledger } = replica;
  const seat = Number(number);
  const session = ledger.committedLeaf(Number(leaf));
  if (session?.kind !== "FinishedSession" || `${session.opening}` !== opening) return undefined;
  const seated = session.seats[seat]?.balance ?? 0;
  const game = ledger.committedLeaf(session.game);
  const balance = ledger.committedLeaf(seated);
  const holder = balance?.kind === "Balance" ? ledger.committedLeaf(balance.account) : undefined;
  if (game?.kind !== "Game" || balance?.kind !== "Balance" || holder?.kind !== "Account") return undefined;
  const prove = (index: number) => replica.prove(index, "latest") as ProvenLeaf;
  const proofs = {
    session: prove(Number(leaf)),
    game: prove(session.game),
    balance: prove(seated),
    account: prove(balance.account),
  };
  const { batch } = replica.at;
  return {
    player: { quest, owner },
    opening,
    seat,
    owner: hexlify(holder.owner),
    time: session.endsBy,
    batch: batch.number,
    gameId: game.gameId,
    rules: hexlify(game.rules),
    state: session.state,
    proof: GAME_QUESTS.encodeFunctionData("recordLayer2Session", [{ batch: abiBatch(batch), seat, ...proofs }]),
  };
}
