import { LRUCache } from "lru-cache";
import type { GameWithRules } from "../../protocol/api/hostedGames";
import type { TableSettings } from "../../protocol/api/lobby";
import { isLiveTable } from "../../protocol/game/live";
import { serviceFetch } from "../../runtime/http/fetchFor";
import type { Clock } from "../../runtime/ports";
import { SequencerApi } from "../../sdk/layer2/sequencerApi";
import { liveRulesOfCode, type LiveRules } from "../../sdk/live/liveRules";
import { after } from "../../sdk/site/layer1";
import { ServerError, ask, type Server } from "../../sdk/site/server";
import { fastWager } from "../../sdk/site/tableSettings";
import type { LiveConfig } from "./liveConfig";

const CACHE = { max: 50, ttl: 60_000, ignoreFetchAbort: true } as const;

/** The rules and table sizes of a game. A game that this site does not referee has neither. */
interface RefereedGame {
  readonly rules?: LiveRules;
  readonly sizes: readonly number[];
}

/** Reads what the referee needs to know from the site's other services. */
export class SiteReads {
  private readonly web: Server;
  private readonly games = new LRUCache<number, RefereedGame>({ ...CACHE, fetchMethod: (id) => this.readGame(id) });
  /** The rules by their bytecode, so that a game's matches share one EVM. */
  private readonly rules = new LRUCache<string, LiveRules>({ ...CACHE, ttl: 0, fetchMethod: liveRulesOfCode });
  private readonly maxWager: LRUCache<"fast", bigint>;
  /** Layer 1's Unix time minus the monotonic clock, in seconds. It is `undefined` until a read has succeeded. */
  private chainOffset: number | undefined;

  constructor(
    { web, sequencer }: Pick<LiveConfig, "web" | "sequencer">,
    private readonly clock: Clock,
  ) {
    const api = new SequencerApi(sequencer, serviceFetch);
    this.web = { origin: web, fetcher: serviceFetch, isAnonymous: true };
    this.maxWager = new LRUCache({ ...CACHE, fetchMethod: () => fastWager(api) });
  }

  /**
   * Returns the rules for a table, or `undefined` if this site does not referee such a table.
   * @throws If the web server or the sequencer is unavailable.
   */
  async rulesFor(settings: TableSettings): Promise<LiveRules | undefined> {
    if (!isLiveTable(settings)) return undefined;
    const { rules, sizes } = await this.games.forceFetch(settings.gameId);
    if (!sizes.includes(settings.seats)) return undefined;
    const wager = BigInt(settings.stake);
    return wager === 0n || wager <= (await this.maxWager.forceFetch("fast")) ? rules : undefined;
  }

  /** Returns layer 1's Unix time in seconds. If the chain has never responded, this machine's clock is the estimate. */
  chainTime(): number {
    const { chainOffset, clock } = this;
    return chainOffset === undefined ? clock.now() / 1_000 : clock.monotonic() / 1_000 + chainOffset;
  }

  /** Reads layer 1's time, which a local network can move far ahead. A failed read leaves the previous estimate. */
  async readChainTime(): Promise<void> {
    const time = await after(this.web, 0).catch(() => undefined);
    if (time !== undefined) this.chainOffset = Number(time) - this.clock.monotonic() / 1_000;
  }

  /** Unlisted games get no rules, because hostile ones could take the time of all other matches. */
  private async readGame(id: number): Promise<RefereedGame> {
    const game = await ask<GameWithRules>(this.web, `/games/${id}`).catch((error: unknown) => {
      if (error instanceof ServerError && ["UNKNOWN", "SAMPLES_ONLY"].includes(error.code)) return undefined;
      throw error;
    });
    if (game?.isListed !== true || game.manifest.live !== true) return { sizes: [] };
    return { rules: await this.rules.forceFetch(game.code), sizes: game.manifest.tables.map(({ seats }) => seats) };
  }
}
