import type { FunctionTaking } from "../../../protocol/contractAbi";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { QSC, type QSCAbi } from "../../../protocol/abi/qsc";
import { QSC_FACTORY } from "../../../protocol/abi/qscFactory";
import type { WholeMessage } from "../../../protocol/api/indexerApi";
import { shorten } from "../../../protocol/shorten";
import type { ChainLog, Clock, LogFilter, LogPage, VerifiedBlock } from "../../../runtime/ports";
import { sortLogs } from "../../../runtime/chain/logs/logQuery";
import type { LogDeriver } from "../app";
import { APPS } from "../apps/apps";
import { logsUpTo, type ChainSource } from "../chainSource";
import { Changes } from "../changes";
import { CONTRACTS, handlersOf, subjectsOf } from "./contracts";
import { decodeLog, decodeAnyLog } from "./decodeLog";
import { eventKey } from "../entities";
import { type Occurrence, dispatch } from "../handlers/handler";
import { chunksOf, type IndexerStore } from "../indexerStore";
import { messageOf } from "../handlers/laneHandlers";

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
  private readonly derivers: readonly LogDeriver[];

  constructor(
    private readonly chain: ChainSource,
    private readonly deps: {
      readonly store: IndexerStore;
      readonly gateways: Occurrence["gateways"];
      readonly clock: Pick<Clock, "now">;
    },
  ) {
    this.derivers = APPS.flatMap((app) => app.deriver?.(chain) ?? []);
  }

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
    const { chainId, contracts, external, lockboxes } = this.chain.config;
    const tokens = await this.deps.store.entitiesUnder("token", `${chainId}:`);
    const names = new Map([
      ...Object.entries(contracts)
        .filter(([name]) => name in CONTRACTS)
        .map(([name, { address }]) => [address, name] as const),
      ...lockboxes.map((address) => [address, "Lockbox"] as const),
      ...[...tokens].map(([address, { contract }]) => [address, contract] as const),
    ]);
    const addLogs = (page: LogPage, addresses: readonly string[], topics?: LogFilter["topics"]): Promise<LogPage> =>
      this.addLogs(page, addresses, from, signal, topics);
    const filtered = Object.entries(external).filter(([name]) => CONTRACTS[name]?.topics !== undefined);
    let page: LogPage = { logs: [], to: final.number };
    for (const [name, { address }] of filtered) page = await addLogs(page, [address], CONTRACTS[name]?.topics);
    page = await addLogs(page, [...names.keys()]);
    const created = page.logs
      .flatMap((log) => (names.get(log.address) === "QSCFactory" ? (decodeLog(QSC_FACTORY, log) ?? []) : []))
      .flatMap(({ name, args }) => (name === "QSCCreated" ? [args.token] : []));
    page = await addLogs(page, created);
    for (const address of created) names.set(address, "QSC");
    this.chain.watched = [...names.keys()];
    // These contracts are not watched, because other projects' events would appear in most blocks.
    for (const [name, { address }] of filtered) names.set(address, name);
    for (const derive of this.derivers) page = await derive(page, { final, names, addLogs }, signal);
    const { logs, to } = page;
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
    shared: Pick<Occurrence, "changes" | "transfers" | "gateways" | "now">,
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

  /** See `BlockRange.addLogs`. */
  private async addLogs(
    page: LogPage,
    addresses: readonly string[],
    from: bigint,
    signal: AbortSignal,
    topics?: LogFilter["topics"],
  ): Promise<LogPage> {
    // A filter without addresses would match all logs.
    if (addresses.length === 0) return page;
    const { logs, to } = await this.chain.logs(addresses, from, page.to, signal, topics);
    return { logs: sortLogs([...logsUpTo(page.logs, to), ...logs]), to };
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
      shorten(Buffer.from(response.slice(130), "hex").toString("utf8").replaceAll("\0", ""), NAME_CHARACTERS);
    const [symbol, name, decimals] = await Promise.all([call("symbol"), call("name"), call("decimals")]);
    return { symbol: text(symbol), name: text(name), decimals: Number(decimals) };
  }
}
