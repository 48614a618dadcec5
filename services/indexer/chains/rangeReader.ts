import type { FunctionTaking } from "../../../protocol/contractAbi";
import { QSC, type QSCAbi } from "../../../protocol/abi/qsc";
import { QSC_FACTORY } from "../../../protocol/abi/qscFactory";
import { shorten } from "../../../protocol/shorten";
import type { ChainLog, LogPage, VerifiedBlock } from "../../../runtime/ports";
import type { LogFilter } from "../../../sdk/chain/logs/logFilter";
import { sortLogs } from "../../../runtime/chain/logs/logQuery";
import type { LogDeriver } from "../app";
import { APPS } from "../apps/apps";
import { logsUpTo, type ChainSource } from "../chainSource";
import { Changes } from "../changes";
import { CONTRACTS, handlersOf, subjectsOf } from "./contracts";
import { decodeLog, decodeAnyLog } from "./decodeLog";
import { eventKey, type Token } from "../entities";
import { type AnyHandlers, type Occurrence, dispatch } from "../handlers/handler";
import { chunksOf, type IndexerStore } from "../indexerStore";
import { configuredSources } from "../sources";

const HEADERS_AT_ONCE = 16;
const NAME_CHARACTERS = 64;
const TOKENS = ["COSToken", "QSC", "Lockbox"];

/** The blocks to read, and the contracts to index in them. */
export interface Range extends Pick<Occurrence, "gateways" | "now"> {
  readonly from: bigint;
  readonly to: bigint;
  readonly final: VerifiedBlock;
  /** The chain's number in event keys. */
  readonly position: number;
  /** The addresses of the configured contracts to index. The tokens of `QSCFactory` are indexed together with it. */
  readonly selected: ReadonlySet<string>;
}

/** What the first blocks of a range change. `block` is the last one that was read, and `time` is its timestamp. */
export interface RangeResult extends Pick<Occurrence, "changes" | "transfers"> {
  readonly block: number;
  readonly time: number;
}

/** Decides what happens with the logs of a contract. */
interface Selection {
  /** True if the contract's events are stored, and passed to its own handlers. */
  isIndexed(address: string, name: string): boolean;
  /** Returns the handlers that the indexed contracts have for the events of another one. */
  observersOf(name: string): readonly AnyHandlers[];
}

type Shared = Pick<Occurrence, "changes" | "transfers" | "gateways" | "now">;

/** Reads the logs of a chain's contracts, and turns them into changes to the database. */
export class RangeReader {
  private readonly derivers: readonly { readonly contracts: readonly string[]; readonly derive: LogDeriver }[];

  constructor(
    private readonly chain: ChainSource,
    private readonly store: IndexerStore,
  ) {
    this.derivers = APPS.flatMap((app) => {
      const derive = app.deriver?.(chain);
      return derive === undefined ? [] : [{ contracts: Object.keys(app.contracts), derive }];
    });
  }

  async read(range: Range, signal: AbortSignal): Promise<RangeResult> {
    const { chainId } = this.chain.config;
    const tokens = await this.store.entitiesUnder("token", `${chainId}:`);
    const names = this.namesOf(tokens);
    const selection = this.selectionOf(range.selected);
    const { logs, to } = await this.logsOf(range, names, selection, signal);
    const changes = new Changes();
    for (const address of new Set(logs.map((log) => log.address))) {
      const contract = names.get(address) as string;
      if (!TOKENS.includes(contract) || tokens.has(address) || !selection.isIndexed(address, contract)) continue;
      const totals = { links: [], backing: "0", supply: "0", onTheWay: "0" };
      const description = await this.describe(contract, address, range.final, signal);
      changes.set("token", `${chainId}:${address}`, { chainId, address, contract, ...totals, ...description });
    }
    const times = await this.timesOf([...logs.map(({ blockNumber }) => blockNumber), to], signal);
    const shared: Shared = { changes, transfers: new Map(), gateways: range.gateways, now: range.now };
    for (const log of logs) {
      const origin = { contract: names.get(log.address) as string, position: range.position };
      this.handle(log, origin, times.get(log.blockNumber) as number, selection, shared);
    }
    return { changes, transfers: shared.transfers, block: Number(to), time: times.get(to) as number };
  }

  /** Returns the names of the network's own contracts and tokens, by address. */
  private namesOf(tokens: ReadonlyMap<string, Token>): Map<string, string> {
    const { contracts, lockboxes } = this.chain.config;
    return new Map([
      ...Object.entries(contracts)
        .filter(([name]) => name in CONTRACTS)
        .map(([name, { address }]) => [address, name] as const),
      ...lockboxes.map((address) => [address, "Lockbox"] as const),
      ...[...tokens].map(([address, { contract }]) => [address, contract] as const),
    ]);
  }

  private selectionOf(selected: ReadonlySet<string>): Selection {
    const { config } = this.chain;
    const factory = config.contracts.QSCFactory?.address ?? "";
    const indexed = configuredSources(config).filter(({ address }) => selected.has(address));
    const observed = indexed.map(({ id }) => CONTRACTS[id]?.observes ?? {});
    return {
      isIndexed: (address, name) => selected.has(name === "QSC" ? factory : address),
      observersOf: (name) => observed.map((handlers) => handlers[name]).filter((each) => each !== undefined),
    };
  }

  /** Reads the logs that are indexed or observed, and adds the contracts that it discovers to `names`. */
  private async logsOf(
    { from, to, final, selected }: Range,
    names: Map<string, string>,
    { isIndexed, observersOf }: Selection,
    signal: AbortSignal,
  ): Promise<LogPage> {
    const { config } = this.chain;
    const addLogs = (page: LogPage, addresses: readonly string[], topics?: LogFilter["topics"]): Promise<LogPage> =>
      this.addLogs(page, addresses, from, signal, topics);
    const wanted = (addresses: Iterable<string>): string[] =>
      [...addresses].filter((address) => {
        const name = names.get(address) as string;
        return isIndexed(address, name) || observersOf(name).length > 0;
      });
    const filtered = Object.entries(config.external).filter(
      ([name, { address }]) => CONTRACTS[name]?.topics !== undefined && selected.has(address),
    );
    let page: LogPage = { logs: [], to };
    for (const [name, { address }] of filtered) page = await addLogs(page, [address], CONTRACTS[name]?.topics);
    page = await addLogs(page, wanted(names.keys()));
    const created = page.logs
      .flatMap((log) => (names.get(log.address) === "QSCFactory" ? (decodeLog(QSC_FACTORY, log) ?? []) : []))
      .flatMap(({ name, args }) => (name === "QSCCreated" && !names.has(args.token) ? [args.token] : []));
    for (const address of created) names.set(address, "QSC");
    page = await addLogs(page, wanted(created));
    this.chain.watched = [...names.keys()];
    // These contracts are not watched, because other projects' events would appear in most blocks.
    for (const [name, { address }] of filtered) names.set(address, name);
    for (const { contracts, derive } of this.derivers) {
      const isSelected = configuredSources(config).some(
        ({ id, address }) => contracts.includes(id) && selected.has(address),
      );
      if (isSelected) page = await derive(page, { final, names, addLogs }, signal);
    }
    return page;
  }

  private handle(
    log: ChainLog,
    { contract, position }: { readonly contract: string; readonly position: number },
    time: number,
    selection: Selection,
    shared: Shared,
  ): void {
    const known = CONTRACTS[contract];
    const decoded = known && decodeAnyLog(known.abi, log);
    if (decoded === undefined) return;
    const { name, args } = decoded;
    const place = { block: Number(log.blockNumber), time, transaction: log.transactionHash };
    const event = {
      key: eventKey(time, position, place.block, log.logIndex),
      chainId: this.chain.config.chainId,
      contract,
      emitter: log.address,
      name,
      args,
      ...place,
    };
    const subjects = subjectsOf(contract, decoded);
    const text = (arg: string) => args[arg] as string;
    const number = (arg: string) => Number(args[arg]);
    const isIndexed = selection.isIndexed(log.address, contract);
    for (const handlers of [...(isIndexed ? handlersOf(contract) : []), ...selection.observersOf(contract)]) {
      dispatch(handlers, { place, data: log.data, subjects, text, number, ...event, ...shared });
    }
    if (isIndexed) shared.changes.add(event, subjects);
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
