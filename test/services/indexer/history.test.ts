import { expect } from "chai";
import { id } from "ethers";
import type { IndexedEvent } from "../../../protocol/api/indexerApi";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { eventsAfter, eventsOf, type EventFilter } from "../../../services/indexer/api/queries/events";
import { Changes } from "../../../services/indexer/changes";
import { LAYER2, LAYER2_POSITION, eventKey } from "../../../services/indexer/entities";
import { IndexerStore } from "../../../services/indexer/indexerStore";
import { HistoryWriter, deleteHistory, encodeReplay, findReplay } from "../../../services/indexer/layer2/history";
import { expectDeepEqual } from "../../support/expectDeepEqual";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { temporaryFolder } from "../../support/temporaryFolder";

interface Indexed {
  readonly event: IndexedEvent;
  readonly subjects: readonly string[];
}

const HOME = 56;
const ignore = (): void => undefined;
/** Events per batch. The sizes lie on both sides of the page size. */
const SIZES = [3, 1, 16, 17, 0, 40, 33];

function eventAt(chainId: number, block: number, index: number): Indexed {
  const key = eventKey(block, chainId === LAYER2 ? LAYER2_POSITION : 0, block, index);
  const name = index % 3 === 0 ? "Transfer" : "SessionMove";
  const place = { key, chainId, block, time: block, transaction: id(key) };
  return {
    event: { ...place, contract: "Layer2", emitter: "0x", name, args: { text: "tab\t newline\n 棋" } },
    subjects: ["leaf:1", `item:${index % 5}`, ...(index === 16 ? ["game:7"] : [])],
  };
}

const BATCHES = SIZES.map((size, at) => Array.from({ length: size }, (_, index) => eventAt(LAYER2, at + 1, index)));
const ON_CHAIN = SIZES.map((_, at) => eventAt(HOME, at + 1, 0));
const ALL = [...BATCHES.flat(), ...ON_CHAIN].sort((one, other) => one.event.key.localeCompare(other.event.key));

const expected = ({ subject, name, hash, chain }: EventFilter, all = ALL): IndexedEvent[] =>
  all
    .filter(({ subjects }) => subject === undefined || subjects.includes(subject))
    .map(({ event }) => event)
    .filter((event) => (name ?? event.name) === event.name && (hash ?? event.transaction) === event.transaction)
    .filter((event) => (chain ?? event.chainId) === event.chainId);

async function listAll(store: IndexerStore, filter: EventFilter, limit: number): Promise<IndexedEvent[]> {
  let page = await eventsOf(store, filter, { limit });
  const found = [...page.rows];
  while (typeof page.next === "string" && found.length <= ALL.length) {
    page = await eventsOf(store, filter, { limit, before: page.next });
    found.push(...page.rows);
  }
  return found.reverse();
}

for (const kind of ["SQLite", "PostgreSQL"]) {
  describe(`Indexer: L2 event history in ${kind}`, () => {
    let server: LocalPostgres | undefined;
    let store: IndexerStore;
    let databases = 0;

    before(async () => {
      server = kind === "SQLite" ? undefined : await startPostgres();
    });
    after(() => server?.stop());
    afterEach(() => store.close());
    beforeEach(async () => {
      const at: StoreLocation =
        server === undefined
          ? { sqlite: `${temporaryFolder("history-")}/indexer.sqlite` }
          : { postgres: await server.createDatabase(`history${databases++}`) };
      store = await IndexerStore.open(at, "", ignore);
      const changes = new Changes();
      for (const { event, subjects } of ON_CHAIN) changes.add(event, subjects);
      for (const [index, batch] of BATCHES.entries()) {
        const writer = new HistoryWriter(changes, index + 1);
        for (const { event, subjects } of batch) writer.add(event, subjects);
        writer.finish();
      }
      await store.write((inner) => changes.write(inner));
    });

    it("lists the events that match each kind of filter in order, with any page size", async () => {
      const filters: EventFilter[] = [
        {},
        { chain: LAYER2 },
        { chain: HOME },
        { name: "Transfer" },
        { hash: BATCHES[5]?.[20]?.event.transaction },
        ...["leaf:1", "item:0", "game:7", "game:8"].flatMap((subject) => [
          { subject },
          { subject, name: "SessionMove" },
        ]),
      ];
      for (const filter of filters) {
        for (const limit of [1, 7, 100]) {
          expectDeepEqual(await listAll(store, filter, limit), expected(filter), JSON.stringify(filter));
        }
      }
    });

    it("returns only matching events even if the search index wrongly points every search term at every page of events", async () => {
      await store.query(
        "insert into indexer_terms select distinct term, id from indexer_terms, indexer_pages where true on conflict do nothing",
      );
      expectDeepEqual(await listAll(store, { subject: "game:7" }, 1), expected({ subject: "game:7" }));
    });

    it("resumes an event stream after any event", async () => {
      const keys = ["0", ...expected({ chain: LAYER2 }).map(({ key }) => key)];
      for (const [at, after] of keys.entries()) {
        const found = await eventsAfter(store, LAYER2, after, 20);
        expectDeepEqual(
          found.map(({ key }) => key),
          keys.slice(at + 1, at + 21),
        );
      }
    });

    it("deletes expired events a bounded number at a time, and leaves no orphaned search terms", async () => {
      const before = eventKey(6, 0, 0, 0);
      await deleteHistory(store, before, 32);
      expect((await listAll(store, { chain: LAYER2 }, 100))[0]?.block).to.equal(3);
      await deleteHistory(store, before, 48);
      const retained = ALL.filter(({ event }) => event.chainId === HOME || event.block >= 6);
      expectDeepEqual(await listAll(store, { subject: "leaf:1" }, 100), expected({}, retained));
      expect(
        await store.query("select 1 from indexer_terms where page not in (select id from indexer_pages)"),
      ).to.deep.equal([]);
    });

    it("reads a compressed batch replay by its ID, and returns undefined for an unknown ID", async () => {
      await store.insert("replays", [["new", await encodeReplay({ text: "棋" })]]);
      const found = await Promise.all(["new", "none"].map((name) => findReplay(store, name)));
      expect(found).to.deep.equal([{ text: "棋" }, undefined]);
    });
  });
}
