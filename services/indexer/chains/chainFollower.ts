import type { FunctionTaking } from "../../../protocol/contractAbi";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { QSC, type QSCAbi } from "../../../protocol/abi/qsc";
import { QSC_FACTORY } from "../../../protocol/abi/qscFactory";
import type { WholeMessage } from "../../../protocol/api/indexerApi";
import type { ChainLog, Clock, LogPage, VerifiedBlock } from "../../../runtime/ports";
import { sortLogs } from "../../../runtime/chain/logs/logQuery";
import { SwapRouter } from "../../../sdk/chain/swapRouter";
import { logsUpTo, type ChainSource } from "../chainSource";
import { Changes } from "../changes";
import { CONTRACTS, handlersOf, subjectsOf } from "./contracts";
import { decodeLog, decodeAnyLog } from "./decodeLog";
import { Swaps } from "../apps/swap/swaps";
import { eventKey } from "../entities";
import { type Occurrence, dispatch } from "../handlers/handler";
import { chunksOf, type IndexerStore } from "../indexerStore";
import { messageOf } from "../handlers/laneHandlers";
import { EAS_TOPICS } from "../apps/eas/easHandlers";

const HEADERS_AT_ONCE = 16;
const MAX_SEEN = 100;
const NAME_CHARACTERS = 64;
const TOKENS = ["COSToken", "QSC", "Lockbox"];
const MESSAGE_SENT = GATEWAY.getEvent("MessageSent").topicHash;

/** Indexes the finalized blocks of one chain into the database. */
export class ChainFollower {
  /**
   * Cross-chain messages in blocks that are not final yet, newest first. They come from a single RPC endpoint, are not
   * verified and are never stored.
   */
  seen: readonly WholeMessage[] = [];
  private isCurrent = false;
  private swaps: Swaps | undefined;

  constructor(
    private readonly chain: ChainSource,
    private readonly deps: {
      readonly store: IndexerStore;
      readonly gateways: Occurrence["gateways"];
      readonly clock: Pick<Clock, "now">;
    },
  ) {}

  /** Indexes the next range of blocks atomically. Returns true if more finalized blocks are waiting. */
  async step(signal: AbortSignal): Promise<boolean> {
    const { store } = this.deps;
    const { chainId, contracts } = this.chain.config;
    const final = await this.chain.reader.finalized(signal);
    const cursor = await store.entity("cursor", chainId);
    const from = BigInt(
      cursor === undefined ? Math.min(...Object.values(contracts).map(({ block }) => block)) : cursor.block + 1,
    );
    const changes = new Changes();
    const reached = from > final.number ? cursor : await this.read(from, final, changes, signal);
    if (reached === undefined) return false;
    changes.set("cursor", chainId, { ...reached, at: this.now() });
    await store.write(async (inner) => {
      // Another process may have stored these blocks meanwhile.
      if ((await inner.entity("cursor", chainId))?.block === cursor?.block) await changes.write(inner);
    });
    this.isCurrent = reached.block >= final.number;
    return !this.isCurrent;
  }

  /** Refreshes `seen`. The whole list is replaced, so messages that a reorg removed disappear from it. */
  async pollSeen(signal: AbortSignal): Promise<void> {
    const cursor = await this.deps.store.entity("cursor", this.chain.config.chainId);
    if (cursor === undefined || !this.isCurrent || (await this.chain.reader.isQuiet(signal))) {
      this.seen = [];
      return;
    }
    const filter = { address: this.chain.gateway, topics: [MESSAGE_SENT] };
    const from = BigInt(cursor.block);
    try {
      const logs = (await this.chain.latestLogs(filter, from, signal)).filter(({ blockNumber }) => blockNumber > from);
      this.seen = logs
        .slice(-MAX_SEEN)
        .reverse()
        .map((log) => {
          const sent = { block: Number(log.blockNumber), time: this.now(), transaction: log.transactionHash };
          const event = decodeLog(GATEWAY, log);
          if (event?.name !== "MessageSent") throw new RangeError("The endpoint returned a log of another event.");
          return { ...messageOf(event.args, sent), status: "seen" };
        });
    } catch {
      this.seen = [];
    }
  }

  private now(): number {
    return Math.floor(this.deps.clock.now() / 1_000);
  }

  private async read(from: bigint, final: VerifiedBlock, changes: Changes, signal: AbortSignal) {
    const { chainId, contracts, lockboxes } = this.chain.config;
    const tokens = await this.deps.store.entitiesUnder("token", `${chainId}:`);
    const names = new Map([
      ...Object.entries(contracts)
        .filter(([name]) => name in CONTRACTS)
        .map(([name, { address }]) => [address, name] as const),
      ...lockboxes.map((address) => [address, "Lockbox"] as const),
      ...[...tokens].map(([address, { contract }]) => [address, contract] as const),
    ]);
    const eas = this.chain.config.external.EAS?.address;
    const attested = eas ? await this.chain.logs([eas], from, final.number, signal, EAS_TOPICS) : undefined;
    const known = await this.addLogs(attested ?? { logs: [], to: final.number }, [...names.keys()], from, signal);
    const created = known.logs
      .flatMap((log) => (names.get(log.address) === "QSCFactory" ? (decodeLog(QSC_FACTORY, log) ?? []) : []))
      .flatMap(({ name, args }) => (name === "QSCCreated" ? [args.token] : []));
    const ours = await this.addLogs(known, created, from, signal);
    for (const address of created) names.set(address, "QSC");
    this.chain.watched = [...names.keys()];
    // EAS is not watched, because other applications' attestations would appear in most blocks.
    if (eas) names.set(eas, "EAS");
    const { logs, to } = await this.addSwaps(ours, names, from, final, signal);
    for (const address of new Set(logs.map((log) => log.address))) {
      const contract = names.get(address) as string;
      if (!TOKENS.includes(contract) || tokens.has(address)) continue;
      const totals = { links: [], backing: "0", supply: "0", onTheWay: "0" };
      changes.set("token", `${chainId}:${address}`, {
        chainId,
        address,
        contract,
        ...totals,
        ...(await this.describe(contract, address, final, signal)),
      });
    }
    const times = await this.timesOf([...logs.map(({ blockNumber }) => blockNumber), to], signal);
    const shared = {
      changes,
      transfers: new Map(),
      definitions: new Map(),
      gateways: this.deps.gateways,
      now: this.now(),
    };
    for (const log of logs) {
      this.handle(log, names.get(log.address) as string, times.get(log.blockNumber) as number, shared);
    }
    return { block: Number(to), time: times.get(to) as number };
  }

  private handle(
    log: ChainLog,
    contract: string,
    time: number,
    shared: Pick<Occurrence, "changes" | "transfers" | "definitions" | "gateways" | "now">,
  ): void {
    const { chainId, position } = this.chain.config;
    const known = CONTRACTS[contract];
    const decoded = known && decodeAnyLog(known.abi, log);
    if (decoded === undefined) return;
    const { name, args } = decoded;
    const place = { block: Number(log.blockNumber), time, transaction: log.transactionHash };
    const event = {
      key: eventKey(time, position, place.block, log.logIndex),
      chainId,
      contract,
      emitter: log.address,
      name,
      args,
      ...place,
    };
    const subjects = subjectsOf(contract, decoded);
    const text = (arg: string) => args[arg] as string;
    const number = (arg: string) => Number(args[arg]);
    for (const handlers of handlersOf(contract)) {
      dispatch(handlers, { place, data: log.data, subjects, text, number, ...event, ...shared });
    }
    shared.changes.add(event, subjects);
  }

  /** Adds the logs of more contracts to a page. The resulting page ends at the last block that all responses cover. */
  private async addLogs(
    page: LogPage,
    addresses: readonly string[],
    from: bigint,
    signal: AbortSignal,
  ): Promise<LogPage> {
    // A filter without addresses would match all logs.
    if (addresses.length === 0) return page;
    const { logs, to } = await this.chain.logs(addresses, from, page.to, signal);
    return { logs: sortLogs([...logsUpTo(page.logs, to), ...logs]), to };
  }

  /** Adds `Swapped` events to a page, and registers the swap router in `names`. */
  private async addSwaps(
    page: LogPage,
    names: Map<string, string>,
    from: bigint,
    final: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<LogPage> {
    const { contracts, external } = this.chain.config;
    if (external.SwapRouter === undefined || contracts.COSToken === undefined) return page;
    this.swaps ??= new Swaps(external.SwapRouter.address, contracts.COSToken.address);
    const swaps = this.swaps;
    names.set(swaps.router, "SwapRouter");
    const router = new SwapRouter(swaps.router, swaps.cos, (to, data) =>
      this.chain.reader.callAt(to, data, final, signal),
    );
    const pools = await swaps.poolsIn(page.logs, (address) => names.get(address) === "QSC", router);
    const { logs, to } = await this.addLogs(page, pools, from, signal);
    return { logs: swaps.join(logs), to };
  }

  private async timesOf(blocks: readonly bigint[], signal: AbortSignal): Promise<ReadonlyMap<bigint, number>> {
    const times = new Map<bigint, number>();
    for (const some of chunksOf([...new Set(blocks)], HEADERS_AT_ONCE)) {
      await Promise.all(
        some.map(async (block) => times.set(block, Number(await this.chain.reader.timestampOf(block, signal)))),
      );
    }
    return times;
  }

  private async describe(contract: string, address: string, block: VerifiedBlock, signal: AbortSignal) {
    // The locked token can be any contract, so the name comes from the lockbox's counterparts instead.
    if (contract === "Lockbox") return { symbol: "units", name: "Lockbox", decimals: 0 };
    const call = (name: FunctionTaking<QSCAbi, []>): Promise<string> =>
      this.chain.reader.callAt(address, QSC.encodeFunctionData(name), block, signal);
    // Decode leniently, because the issuer chooses these bytes and they may not be valid UTF-8.
    const text = (response: string): string =>
      Buffer.from(response.slice(130), "hex").toString("utf8").replaceAll("\0", "").slice(0, NAME_CHARACTERS);
    const [symbol, name, decimals] = await Promise.all([call("symbol"), call("name"), call("decimals")]);
    return { symbol: text(symbol), name: text(name), decimals: Number(decimals) };
  }
}
