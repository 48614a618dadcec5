import { expect } from "chai";
import { id } from "ethers";
import { sql } from "kysely";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { messageSeed } from "../../../protocol/crosschain/hashChain";
import {
  headerDigest,
  recoverSigner,
  type Header,
  type Rotation,
  type Target,
} from "../../../protocol/crosschain/header";
import type { TransactionAttempt, TransactionRequest } from "../../../runtime/txManager/transactionStore";
import { RelayerError, isRetriable } from "../../../runtime/errors";
import type { Schema, StoreEngine } from "../../../relayer/store/schema";
import { laneId } from "../../../relayer/store/repositories/laneRepository";
import { STORE_SCHEMA } from "../../../relayer/store/storeSchema";
import { migrate as migrateSchema, schemaVersion, type Migration } from "../../../runtime/sql/migrate";
import { MIGRATIONS } from "../../../relayer/store/migrations";
import { openPostgres } from "../../../runtime/sql/postgres";
import { openSqlite } from "../../../runtime/sql/sqlite";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import type { ChainLog } from "../../../runtime/ports";
import { Store } from "../../../relayer/store/store";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { until } from "../../support/until";
import { shouldKeepEvidence } from "./evidenceStore";
import { shouldKeepCosts } from "./costStore";
import { shouldLeaseAccounts } from "./leaseStore";
import { shouldKeepARollup } from "./layer2Store";
import { shouldPrune } from "./retentionStore";
import { LANE, headerAt, messagesUpTo, resultAt, testSigner } from "../../support/store/storeSamples";
import { failure } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

/** A time limit that a test waits for, and that an ordinary statement keeps on a busy machine. */
const SHORT_MS = 2_000;
const REVERSE = {
  sourceChainId: LANE.targetChainId,
  sourceGateway: LANE.targetGateway,
  targetChainId: LANE.sourceChainId,
  targetGateway: LANE.sourceGateway,
};
const TARGET: Target = { chainId: LANE.targetChainId, gateway: LANE.targetGateway };
const SENDER = testSigner("sender").address;
const ACCOUNT = { chainId: 31338n, sender: SENDER };

const request = (key: string): TransactionRequest => ({
  ...ACCOUNT,
  key,
  to: LANE.targetGateway,
  data: "0x1234",
  gasLimit: 1_000_000n,
  createdAt: 1_700_000_000_000,
});

const attempt = (name: string, nonce: bigint): TransactionAttempt => ({
  hash: id(name),
  raw: "0x02",
  nonce,
  kind: "call",
  maxFeePerGas: 2n ** 200n,
  maxPriorityFeePerGas: 1n,
  createdAt: 1_700_000_000_001,
});

const migrate = (engine: StoreEngine, migrations = MIGRATIONS) =>
  migrateSchema(engine, { ...STORE_SCHEMA, migrations });

/** Deletes all data of a migrated PostgreSQL store, which costs far less than a new database and its connections. */
async function deleteRows({ db }: StoreEngine): Promise<void> {
  const { rows } = await sql<{ name: string }>`select tablename as name from pg_tables
    where schemaname = 'public' and tablename <> ${STORE_SCHEMA.versionTable}`.execute(db);
  // Foreign keys are checked at the end of a statement, so the order of the tables does not matter within one.
  const deletions = rows.map(({ name }) => sql`${sql.id(`of_${name}`)} as (delete from ${sql.table(name)})`);
  await sql`with ${sql.join(deletions)} select 1`.execute(db);
}

function openEngine(location: StoreLocation): StoreEngine {
  return "sqlite" in location ? openSqlite(location.sqlite) : openPostgres(location.postgres, () => undefined);
}

/**
 * @param freshLocation Names a store that does not exist yet.
 * @param emptyStore Returns an open store without data, which stays open. By default, each test gets a new one.
 */
function shouldBehaveLikeAStore(
  freshLocation: () => Promise<StoreLocation>,
  emptyStore?: () => Promise<{ readonly location: StoreLocation; readonly store: Store }>,
): void {
  let location: StoreLocation;
  let store: Store;
  const opened: Store[] = [];

  const open = async (): Promise<Store> => {
    const another = await Store.open(location);
    opened.push(another);
    return another;
  };

  beforeEach(async () => {
    const empty = await emptyStore?.();
    location = empty?.location ?? (await freshLocation());
    store = empty?.store ?? (await open());
  });

  afterEach(async () => {
    for (const each of opened.splice(0)) await each.close();
  });

  shouldKeepARollup(() => store, open);
  shouldKeepEvidence(() => store, open);
  shouldLeaseAccounts(() => store, open);
  shouldPrune(() => store, open);
  shouldKeepCosts(() => store);

  describe("migrations", () => {
    // These tests change the schema, so each needs a store of its own.
    beforeEach(async () => {
      location = await freshLocation();
      store = await open();
    });

    const withEngine = async <T>(at: StoreLocation, step: (engine: StoreEngine) => Promise<T>): Promise<T> => {
      const engine = openEngine(at);
      try {
        return await step(engine);
      } finally {
        await engine.close();
      }
    };

    it("throws DATA_TOO_NEW for a database that a newer version has migrated", async () => {
      await withEngine(location, async (engine) => {
        const next = { name: "of a later program", statements: ["create table later (a bigint)"] };
        await migrate(engine, [...MIGRATIONS, next]);
      });
      const error = await failure(Store.open(location));
      expect(error.code).to.equal("DATA_TOO_NEW");
      expect(error.context).to.deep.equal({
        found: MIGRATIONS.length + 1,
        supported: MIGRATIONS.length,
      });
      expect((await failure(store.check())).code).to.equal("DATA_TOO_NEW");
    });

    it("applies only the missing migrations, and keeps the rows", async () => {
      await store.blocks.record(LANE, { cursor: 10n, messages: [], results: [], header: undefined });
      const next = { name: "of a later program", statements: ["alter table lanes add column later bigint"] };
      const versions = await withEngine(location, (engine) => migrate(engine, [...MIGRATIONS, next]));
      expect(versions).to.deep.equal({ from: MIGRATIONS.length, to: MIGRATIONS.length + 1 });
      expect(await store.lanes.cursor(LANE)).to.equal(10n);
    });

    it("migrates once when several processes start together", async () => {
      const fresh = await freshLocation();
      const engines = [openEngine(fresh), openEngine(fresh), openEngine(fresh)];
      try {
        const runs = await Promise.all(engines.map((engine) => migrate(engine)));
        expect(runs.map((run) => run.from).sort()).to.deep.equal([0, MIGRATIONS.length, MIGRATIONS.length]);
      } finally {
        for (const engine of engines) await engine.close();
      }
    });

    it("rolls back a failed migration completely", async () => {
      await withEngine(await freshLocation(), async (engine) => {
        const broken = { name: "broken", statements: ["create table half (a bigint)", "create nonsense"] };
        await migrate(engine, MIGRATIONS);
        let failed = false;
        await migrate(engine, [...MIGRATIONS, broken]).catch(() => {
          failed = true;
        });
        expect(failed).to.equal(true);
        expect(await schemaVersion(engine, STORE_SCHEMA)).to.equal(MIGRATIONS.length);
        expect((await engine.db.introspection.getTables()).map((table) => table.name)).not.to.include("half");
      });
    });
  });

  describe("lane data by block", () => {
    it("stores messages, acknowledgments and lane headers together with the block cursor, across a restart", async () => {
      const header = headerAt(10n, 3n, id("acc 3"), 5n, id("res 1"));
      const recorded = await store.blocks.record(LANE, {
        cursor: 10n,
        messages: messagesUpTo(3n),
        results: [resultAt(1n, 1n, 5n, (1n << 255n) | 1n)],
        header,
      });
      expect(recorded).to.equal(true);
      const again = await open();
      expect(await again.lanes.cursor(LANE)).to.equal(10n);
      expect(await again.blocks.messages(LANE, 2n, 9n)).to.deep.equal(messagesUpTo(3n, 2n));
      expect(await again.blocks.leaves(LANE, 1n, 2n)).to.deep.equal([id("leaf 1"), id("leaf 2")]);
      expect(await again.blocks.lastMessage(LANE)).to.deep.equal(messagesUpTo(3n).at(-1));
      expect(await again.blocks.results(LANE, 0n, 5n)).to.deep.equal([resultAt(1n, 1n, 5n, (1n << 255n) | 1n)]);
      expect((await again.blocks.headers(LANE, 0n, 10_000)).at(-1)).to.deep.equal({
        header,
        digest: headerDigest(header, TARGET),
      });
    });

    it("keeps lanes separate, and ignores the letter case of gateway addresses", async () => {
      await store.blocks.record(LANE, { cursor: 10n, messages: messagesUpTo(1n), results: [], header: undefined });
      const lower = { ...LANE, targetGateway: LANE.targetGateway.toLowerCase() };
      expect(laneId(LANE)).to.equal(messageSeed(lower).slice(0, 18));
      expect(await store.lanes.cursor(lower)).to.equal(10n);
      expect(await store.lanes.cursor(REVERSE)).to.equal(undefined);
      expect(await store.blocks.messages(REVERSE, 0n, 10n)).to.deep.equal([]);
    });

    it("changes nothing if the block was already recorded", async () => {
      await store.blocks.record(LANE, { cursor: 10n, messages: messagesUpTo(1n), results: [], header: undefined });
      const other = { cursor: 10n, messages: messagesUpTo(2n, 2n), results: [], header: undefined };
      expect(await store.blocks.record(LANE, other)).to.equal(false);
      expect(await store.blocks.record(LANE, { ...other, cursor: 9n })).to.equal(false);
      expect(await store.blocks.messages(LANE, 1n, 9n)).to.have.length(1);
    });

    it("does not advance the block cursor if one of the rows cannot be stored [STORE-1]", async () => {
      await store.blocks.record(LANE, { cursor: 10n, messages: messagesUpTo(1n), results: [], header: undefined });
      const record = { cursor: 20n, messages: messagesUpTo(2n), results: [], header: headerAt(20n, 2n, id("acc 2")) };
      let failed = false;
      await store.blocks.record(LANE, record).catch(() => {
        failed = true;
      });
      expect(failed).to.equal(true);
      expect(await store.lanes.cursor(LANE)).to.equal(10n);
      expect((await store.blocks.headers(LANE, 0n, 10_000)).at(-1)).to.equal(undefined);
      expect(await store.blocks.lastMessage(LANE)).to.deep.equal(messagesUpTo(1n)[0]);
    });

    it("stores 2,500 messages in one call", async () => {
      await store.blocks.record(LANE, { cursor: 10n, messages: messagesUpTo(2_500n), results: [], header: undefined });
      expect((await store.blocks.lastMessage(LANE))?.seq).to.equal(2_500n);
    });

    it("finds the first lane header and the acknowledgment that cover a message", async () => {
      const headers = [
        headerAt(10n, 3n, id("acc 3")),
        headerAt(20n, 3n, id("acc 3"), 1n),
        headerAt(30n, 6n, id("acc 6")),
      ];
      for (const header of headers) {
        await store.blocks.record(LANE, { cursor: header.sourceBlock, messages: [], results: [], header });
      }
      expect((await store.blocks.headerOfMessage(LANE, 3n))?.header).to.deep.equal(headers[0]);
      expect((await store.blocks.headerOfMessage(LANE, 4n))?.header).to.deep.equal(headers[2]);
      expect(await store.blocks.headerOfMessage(LANE, 7n)).to.equal(undefined);
      expect((await store.blocks.headers(LANE, 10n, 1)).map(({ header }) => header)).to.deep.equal([headers[1]]);
      const results = [resultAt(1n, 1n, 4n), resultAt(2n, 5n, 5n)];
      await store.blocks.record(LANE, { cursor: 40n, messages: [], results, header: undefined });
      expect(await store.blocks.resultOf(LANE, 5n)).to.deep.equal(results[1]);
      expect(await store.blocks.resultOf(LANE, 6n)).to.equal(undefined);
      expect(await store.blocks.results(LANE, 4n, 5n)).to.deep.equal([results[1]]);
    });

    it("rolls back a failed database transaction across several repositories", async () => {
      const stop = new Error("stop");
      let caught: unknown;
      await store
        .transaction(async (repositories) => {
          await repositories.blocks.record(LANE, { cursor: 10n, messages: [], results: [], header: undefined });
          await repositories.attestations.sign(LANE, headerAt(10n, 1n, id("a")), testSigner("one"));
          throw stop;
        })
        .catch((error: unknown) => {
          caught = error;
        });
      expect(caught).to.equal(stop);
      expect(await store.lanes.cursor(LANE)).to.equal(undefined);
      expect(await store.attestations.bySigner(LANE, undefined, 0n, 10)).to.deep.equal([]);
    });

    it("keeps nothing from a database transaction whose process is killed [STORE-1]", async () => {
      const child = spawn(
        process.execPath,
        ["--require", require.resolve("tsx/cjs"), join(__dirname, "storeVictim.ts"), JSON.stringify(location)],
        { stdio: ["ignore", "pipe", "inherit"] },
      );
      const [output] = (await once(child.stdout, "data")) as [Buffer];
      expect(output.toString()).to.equal("written\n");
      child.kill("SIGKILL");
      await once(child, "exit");
      const again = await open();
      expect(await again.lanes.cursor(LANE)).to.equal(undefined);
      const record = { cursor: 10n, messages: messagesUpTo(1n), results: [], header: undefined };
      expect(await again.blocks.record(LANE, record)).to.equal(true);
    });
  });

  describe("fetched logs that are not yet verified", () => {
    const logAt = (blockNumber: bigint): ChainLog => {
      const hash = id(`${blockNumber}`);
      const place = { blockNumber, blockHash: hash, transactionHash: hash, logIndex: 3 };
      return { address: LANE.sourceGateway, topics: [id("Event()")], data: "0x1234", ...place };
    };

    it("accepts only contiguous pages of logs, and returns them in order after a restart", async () => {
      const { unprovenLogs } = store;
      expect(await unprovenLogs.keep(LANE, 1n, { logs: [logAt(2n), logAt(7n)], to: 9n })).to.equal(true);
      expect(await unprovenLogs.keep(LANE, 11n, { logs: [], to: 12n })).to.equal(false);
      expect(await unprovenLogs.keep(LANE, 1n, { logs: [], to: 9n })).to.equal(false);
      expect(await unprovenLogs.keep(LANE, 10n, { logs: [], to: 19n })).to.equal(true);
      expect(await unprovenLogs.keep(LANE, 20n, { logs: [logAt(20n)], to: 29n })).to.equal(true);
      const again = (await open()).unprovenLogs;
      expect([await again.end(LANE), await again.end(REVERSE)]).to.deep.equal([29n, undefined]);
      expect(await again.next(LANE, 0n)).to.deep.equal({ logs: [logAt(2n), logAt(7n)], to: 19n });
      expect(await again.next(LANE, 2n)).to.deep.equal({ logs: [logAt(7n)], to: 19n });
      expect(await again.next(LANE, 19n)).to.deep.equal({ logs: [logAt(20n)], to: 29n });
      expect(await again.next(LANE, 29n)).to.equal(undefined);
      expect(await again.next(REVERSE, 0n)).to.equal(undefined);
    });

    it("deletes the oldest pages of logs once they are verified, and can discard a given number of the newest pages", async () => {
      const { unprovenLogs } = store;
      for (let from = 1n; from <= 41n; from += 10n) {
        await unprovenLogs.keep(LANE, from, { logs: [logAt(from)], to: from + 9n });
      }
      await unprovenLogs.settle(LANE, 15n);
      expect(await unprovenLogs.next(LANE, 0n)).to.have.property("to", 20n);
      await unprovenLogs.dropNewest(LANE, 2);
      expect(await unprovenLogs.next(LANE, 20n)).to.have.property("to", 30n);
      expect(await unprovenLogs.next(LANE, 30n)).to.equal(undefined);
      await unprovenLogs.dropNewest(LANE, 64);
      expect(await unprovenLogs.next(LANE, 0n)).to.equal(undefined);
    });

    it("requires the first page to start right after the lane's block cursor", async () => {
      await store.blocks.record(LANE, { cursor: 10n, messages: [], results: [], header: undefined });
      expect(await store.unprovenLogs.keep(LANE, 12n, { logs: [], to: 19n })).to.equal(false);
      expect(await store.unprovenLogs.keep(LANE, 11n, { logs: [], to: 19n })).to.equal(true);
    });
  });

  describe("attestations", () => {
    const signer = testSigner("one");

    it("returns the stored signature for the same header, also after a restart", async () => {
      const header = headerAt(10n, 3n, id("acc 3"));
      const first = await store.attestations.sign(LANE, header, signer);
      expect(recoverSigner(headerDigest(header, TARGET), first.signature)).to.equal(signer.address);
      const unable = {
        ...signer,
        signHeader: (): string => {
          throw new Error("signed twice");
        },
      };
      expect(await (await open()).attestations.sign(LANE, header, unable)).to.deep.equal(first);
    });

    it("returns a contradicting lane header once, even if it conflicts at every position", async () => {
      const signed = headerAt(10n, 3n, id("acc 3"));
      await store.attestations.sign(LANE, signed, signer);
      const other = headerAt(10n, 3n, id("another acc 3"), 0n, id("another res"));
      const found = await store.attestations.contradicting(LANE, signer.address, other);
      expect(found.map(({ header }) => header)).to.deep.equal([signed]);
    });

    const conflicts = {
      block: headerAt(10n, 4n, id("acc 4")),
      to_seq: headerAt(20n, 3n, id("another acc 3")),
      ack_seq: headerAt(20n, 4n, id("acc 4"), 0n, id("another res")),
    };
    for (const [kind, conflicting] of Object.entries(conflicts)) {
      it(`throws SIGNING_CONFLICT for a different lane header with the same ${kind} value [STORE-2]`, async () => {
        await store.attestations.sign(LANE, headerAt(10n, 3n, id("acc 3")), signer);
        const error = await failure(store.attestations.sign(LANE, conflicting, signer));
        expect(error.code).to.equal("SIGNING_CONFLICT");
        expect(error.alert).to.equal(true);
        expect(error.context.kind).to.equal(kind);
        const own = await store.attestations.bySigner(LANE, undefined, 0n, 10);
        expect(own.map((attestation) => attestation.header.sourceBlock)).to.deep.equal([10n]);
      });
    }

    it("still returns a signer's earlier attestations after the source gateway's address changes, so that the signer can recover them", async () => {
      const anew = { ...LANE, sourceGateway: SENDER };
      const lost = await store.attestations.sign(LANE, headerAt(10n, 3n, id("acc 3")), signer);
      const found = await store.attestations.bySigner(anew, signer.address, 0n, 10);
      expect(found).to.deep.equal([lost]);
      expect(await store.attestations.bySigner(anew, undefined, 0n, 10)).to.deep.equal([]);
    });

    it("allows non-conflicting signatures by another signer, on another lane and for later blocks", async () => {
      const header = headerAt(10n, 3n, id("acc 3"));
      await store.attestations.sign(LANE, header, signer);
      await store.attestations.sign(LANE, { ...header, sourceBlock: 20n, epoch: 2n }, signer);
      await store.attestations.sign(REVERSE, { ...header, source: 31338n, acc: id("other") }, signer);
      await store.attestations.sign(LANE, header, testSigner("two"));
      expect(await store.attestations.bySigner(LANE, signer.address, 0n, 10)).to.have.length(2);
    });

    it("signs exactly one of two conflicting lane headers that are submitted concurrently [STORE-2]", async () => {
      const other = await open();
      for (let block = 1n; block <= 10n; block++) {
        const outcomes = await Promise.allSettled([
          store.attestations.sign(LANE, headerAt(block, block, id("left")), signer),
          other.attestations.sign(LANE, headerAt(block, block, id("right")), signer),
        ]);
        expect(outcomes.map((outcome) => outcome.status).sort()).to.deep.equal(["fulfilled", "rejected"]);
        const loser = outcomes.find((outcome) => outcome.status === "rejected") as PromiseRejectedResult;
        expect((loser.reason as RelayerError).code).to.equal("SIGNING_CONFLICT");
      }
      expect(await store.attestations.bySigner(LANE, signer.address, 0n, 100)).to.have.length(10);
    });

    it("returns the same signature to two identical concurrent requests", async () => {
      const other = await open();
      const header = headerAt(10n, 3n, id("acc 3"));
      const [left, right] = await Promise.all([
        store.attestations.sign(LANE, header, signer),
        other.attestations.sign(LANE, header, signer),
      ]);
      expect(left).to.deep.equal(right);
    });

    it("notifies listeners of a signature only after it is committed", async () => {
      // In a shared database, a notification of an earlier test could still arrive.
      location = await freshLocation();
      store = await open();
      let heard = 0;
      const stop = store.onAttested(() => heard++);
      await store.transaction(async (repositories) => {
        await repositories.attestations.sign(LANE, headerAt(10n, 3n, id("acc 3")), signer);
        expect(heard).to.equal(0);
      });
      expect(heard).to.equal(1);
      stop();
      await store.attestations.sign(LANE, headerAt(20n, 4n, id("acc 4")), signer);
      expect(heard).to.equal(1);
    });

    it("pages attestations by source block", async () => {
      for (const block of [30n, 10n, 20n]) {
        await store.attestations.sign(LANE, headerAt(block, block, id(`acc ${block}`)), signer);
      }
      const page = await store.attestations.bySigner(LANE, undefined, 10n, 1);
      expect(page.map((attestation) => attestation.header.sourceBlock)).to.deep.equal([20n]);
      expect(await store.attestations.lastBlockOf(LANE, signer.address)).to.equal(30n);
      expect(await store.attestations.lastBlockOf(LANE, SENDER)).to.equal(undefined);
    });

    it("counts peers' signatures only for lane headers that the relayer has verified itself", async () => {
      const header = headerAt(10n, 3n, id("acc 3"));
      const peer = testSigner("two");
      const attestation = {
        header,
        target: TARGET,
        signer: peer.address,
        signature: peer.signHeader(header, TARGET),
      };
      const strange = { ...attestation, header: { ...header, acc: id("another") } };
      await store.attestations.collect(LANE, [attestation, strange], 10);
      await store.attestations.collect(LANE, [attestation], 10);
      expect(await store.attestations.attested(LANE, 0n, 10)).to.deep.equal([]);
      expect(await store.attestations.bySigner(LANE, undefined, 0n, 10)).to.deep.equal([]);
      await store.blocks.record(LANE, { cursor: 10n, messages: [], results: [], header });
      const own = await store.attestations.sign(LANE, header, signer);
      const [attested, ...rest] = await store.attestations.attested(LANE, 0n, 10);
      expect(rest).to.deep.equal([]);
      expect(attested?.header).to.deep.equal(header);
      expect([...(attested?.signatures ?? [])]).to.have.deep.members([
        [peer.address, attestation.signature],
        [signer.address, own.signature],
      ]);
    });

    it("limits the unverified lane headers stored per signer, but always stores signatures of verified ones", async () => {
      const peer = testSigner("two");
      const attest = (header: Header) => ({
        header,
        target: TARGET,
        signer: peer.address,
        signature: peer.signHeader(header, TARGET),
      });
      const kept = async () => (await store.attestations.bySigner(LANE, peer.address, 0n, 100)).length;
      const invented = [10n, 20n, 30n, 40n, 50n].map((block) => attest(headerAt(block, 3n, id("invented"))));
      expect(await store.attestations.collect(LANE, invented.slice(0, 2), 3)).to.equal(2);
      expect(await store.attestations.collect(LANE, invented, 3)).to.equal(3);
      expect(await kept()).to.equal(3);
      const header = headerAt(60n, 4n, id("acc 4"));
      await store.blocks.record(LANE, { cursor: 60n, messages: [], results: [], header });
      expect(await store.attestations.collect(LANE, [attest(header)], 3)).to.equal(1);
      expect(await kept()).to.equal(4);
    });

    it("signs only one signer set rotation per target gateway and epoch, and stores peers' rotations separately", async () => {
      const rotation: Rotation = { epoch: 2n, validUntil: 99n, signers: [signer.address, SENDER] };
      const own = await store.attestations.signRotation(TARGET, rotation, signer);
      expect(await store.attestations.signRotation(TARGET, rotation, signer)).to.deep.equal(own);
      const error = await failure(store.attestations.signRotation(TARGET, { ...rotation, validUntil: 98n }, signer));
      expect(error.code).to.equal("SIGNING_CONFLICT");
      await store.attestations.signRotation({ ...TARGET, chainId: 5n }, { ...rotation, validUntil: 98n }, signer);
      const peer = testSigner("two");
      const collected = { ...own, signer: peer.address, signature: peer.signRotation(rotation, TARGET) };
      await store.attestations.collectRotations([collected, collected]);
      const page = { limit: 10 };
      expect(await store.attestations.rotations(TARGET, 1n, { ...page, own: true })).to.have.length(1);
      const all = await store.attestations.rotations(TARGET, 1n, { ...page, own: false });
      expect(all.map((each) => each.signer)).to.have.members([signer.address, peer.address]);
      expect(all[0]?.rotation).to.deep.equal(rotation);
      expect(await store.attestations.rotations(TARGET, 2n, { ...page, own: false })).to.deep.equal([]);
    });
  });

  describe("deliveries", () => {
    it("finds all deliveries planned for one state of the target gateway, by any process", async () => {
      const other = await open();
      const at = { ...plan, inSeq: 3n, ackSeq: 1n };
      await store.deliveries.plan(LANE, at);
      await other.deliveries.plan(LANE, { ...at, key: "deliver 2", plannedAt: 6 });
      await store.deliveries.plan(LANE, { ...at, key: "deliver 3", ackSeq: 2n });
      await store.deliveries.plan(REVERSE, { ...at, key: "deliver 4" });
      const found = await store.deliveries.plannedOn(LANE, { inSeq: 3n, ackSeq: 1n });
      expect(found.map(({ key }) => key)).to.deep.equal(["deliver 1", "deliver 2"]);
    });

    const plan = {
      key: "deliver 1",
      sourceBlock: 10n,
      inSeq: 0n,
      ackSeq: 0n,
      first: 1n,
      last: 3n,
      results: 1n,
      plannedAt: 5,
    };

    it("does not overwrite a delivery's stored plan or outcome if a second one is stored under the same key", async () => {
      const planned = await store.deliveries.plan(LANE, plan);
      expect(planned).to.deep.include({ ...plan, status: "planned", transactionHash: undefined });
      expect(await store.deliveries.plan(LANE, { ...plan, last: 9n })).to.deep.equal(planned);
      expect(await store.deliveries.planned(LANE)).to.deep.equal([planned]);
      const outcome = { status: "delivered", transactionHash: id("t"), gasUsed: 70_000n, settledAt: 6 } as const;
      await store.deliveries.settle(LANE, plan.key, outcome);
      await store.deliveries.settle(LANE, plan.key, { status: "failed", reason: "late", settledAt: 7 });
      const settled = { ...plan, ...outcome, reason: undefined };
      expect(await store.deliveries.planned(LANE)).to.deep.equal([]);
      expect(await store.deliveries.ofMessage(LANE, 3n)).to.deep.equal([settled]);
      expect(await store.deliveries.ofMessage(LANE, 4n)).to.deep.equal([]);
    });
  });

  describe("watched state channels", () => {
    const CONTRACT = { chainId: 31338n, channels: "0x00000000000000000000000000000000000000C5" };
    const state = (name: string, version: bigint) => ({
      channelId: id(name),
      version,
      challengeSeconds: 3_600n,
      response: `0x${version.toString(16).padStart(16, "0")}`,
    });
    const U64_MAX = (1n << 64n) - 1n;

    it("keeps only the highest version of a channel's state, up to the max uint64", async () => {
      for (const [version, kept] of [
        [9n, true],
        [9n, false],
        [8n, false],
        [10n, true],
        [1n << 63n, true],
        [99n, false],
        [U64_MAX, true],
        [U64_MAX - 1n, false],
      ] as const) {
        expect(await store.channels.keep(CONTRACT, state("one", version), 1), `${version}`).to.equal(kept);
      }
      expect(await store.channels.find(CONTRACT, id("one"))).to.deep.equal({
        ...state("one", U64_MAX),
        endedAt: undefined,
        responses: 0,
      });
      expect(await store.channels.count(CONTRACT)).to.equal(1);
    });

    it("keeps a channel's count of dispute responses when a newer state is stored", async () => {
      await store.channels.keep(CONTRACT, state("one", 1n), 1);
      await store.channels.countResponse(CONTRACT, id("one"));
      await store.channels.keep(CONTRACT, state("one", 2n), 1);
      await store.channels.countResponse(CONTRACT, id("one"));
      expect((await store.channels.find(CONTRACT, id("one")))?.responses).to.equal(2);
    });

    it("keeps the newest state when several are stored concurrently", async () => {
      const another = await open();
      const versions = [3n, 7n, 5n, 1n, 6n, 2n, 4n];
      await Promise.all(
        versions.map((version, index) =>
          (index % 2 === 0 ? store : another).channels.keep(CONTRACT, state("one", version), 1),
        ),
      );
      expect((await another.channels.find(CONTRACT, id("one")))?.version).to.equal(7n);
    });

    it("keeps the channels of different contracts and chains separate", async () => {
      await store.channels.keep(CONTRACT, state("one", 1n), 1);
      for (const other of [
        { ...CONTRACT, chainId: 31337n },
        { ...CONTRACT, channels: LANE.sourceGateway },
      ]) {
        expect(await store.channels.find(other, id("one"))).to.equal(undefined);
        expect(await store.channels.keep(other, state("one", 1n), 1)).to.equal(true);
        await store.channels.forget(other, id("one"));
        expect(await store.channels.count(other)).to.equal(0);
      }
      expect(await store.channels.count(CONTRACT)).to.equal(1);
    });

    it("lists a channel for polling when its check time has come, it is marked as due, or a newer state is stored", async () => {
      const due = async (now: number): Promise<string[]> =>
        (await store.channels.due(CONTRACT, now, 10)).map(({ channelId }) => channelId);
      const one = state("one", 1n);
      const two = state("two", 1n);
      await store.channels.keep(CONTRACT, one, 1);
      await store.channels.keep(CONTRACT, two, 1);
      expect(await due(0)).to.have.members([id("one"), id("two")]);
      await store.channels.recordPoll(CONTRACT, one, { checkAt: 200, endedAt: undefined });
      await store.channels.recordPoll(CONTRACT, two, { checkAt: 100, endedAt: 50 });
      expect(await due(99)).to.deep.equal([]);
      expect(await due(200)).to.deep.equal([id("two"), id("one")]);
      expect((await store.channels.due(CONTRACT, 200, 1)).map(({ endedAt }) => endedAt)).to.deep.equal([50]);
      await store.channels.makeDue(CONTRACT, id("one"));
      expect(await due(0)).to.deep.equal([id("one")]);
      await store.channels.makeDue(CONTRACT);
      expect(await due(0)).to.have.length(2);
      await store.channels.recordPoll(CONTRACT, two, { checkAt: 100, endedAt: 50 });
      await store.channels.keep(CONTRACT, state("two", 2n), 1);
      // Facts about the older state do not apply to the newer one.
      await store.channels.recordPoll(CONTRACT, two, { checkAt: 100, endedAt: 50 });
      expect((await store.channels.find(CONTRACT, id("two")))?.endedAt).to.equal(undefined);
      expect(await due(0)).to.include(id("two"));
    });
  });

  describe("transactions", () => {
    it("assigns consecutive nonces from a given minimum, and only one per idempotency key", async () => {
      const { transactions } = store;
      const first = await transactions.reserve(request("a"), 7n);
      expect(first).to.deep.equal({
        ...request("a"),
        nonce: 7n,
        status: "reserved",
        attempts: [],
        outcome: undefined,
      });
      expect((await transactions.reserve(request("b"), 7n)).nonce).to.equal(8n);
      expect((await transactions.reserve({ ...request("a"), data: "0x99" }, 100n)).nonce).to.equal(7n);
      expect((await transactions.reserve(request("c"), 100n)).nonce).to.equal(100n);
      expect((await transactions.reserve({ ...request("a"), chainId: 1n }, 0n)).nonce).to.equal(0n);
    });

    it("assigns the lowest free nonce, even if a much higher one is reserved", async () => {
      const { transactions } = store;
      for (const [key, floor] of [
        ["far", 5_000n],
        ["a", 7n],
        ["mined", 7n],
        ["given up", 7n],
      ] as const) {
        await transactions.reserve(request(key), floor);
      }
      const outcome = { hash: id("one"), succeeded: true, blockNumber: 9n, gasUsed: 21_000n };
      await transactions.settleMined({ ...ACCOUNT, key: "mined" }, outcome);
      await transactions.settleAbandoned({ ...ACCOUNT, key: "given up" });
      expect((await transactions.reserve(request("b"), 7n)).nonce).to.equal(9n);
      expect((await transactions.reassign({ ...ACCOUNT, key: "far" }, 5_000n, 7n)).nonce).to.equal(10n);
      expect((await transactions.reassign({ ...ACCOUNT, key: "far" }, 10n, 7n)).nonce).to.equal(10n);
    });

    it("gives every one of many concurrent requests its own nonce", async () => {
      const other = await open();
      const keys = Array.from({ length: 20 }, (_, index) => `key ${index}`);
      const rows = await Promise.all(
        keys.map((key, index) => (index % 2 === 0 ? store : other).transactions.reserve(request(key), 3n)),
      );
      const nonces = rows.map((row) => row.nonce).sort((a, b) => Number(a - b));
      expect(nonces).to.deep.equal(keys.map((_, index) => 3n + BigInt(index)));
    });

    it("reserves a specific nonce unless an unfinished transaction holds it [STORE-3]", async () => {
      const { transactions } = store;
      await transactions.reserve(request("a"), 7n);
      expect(await transactions.reserveAt(request("b"), 7n)).to.equal(undefined);
      expect(await transactions.find({ ...ACCOUNT, key: "b" })).to.equal(undefined);
      await transactions.settleAbandoned({ ...ACCOUNT, key: "a" });
      expect((await transactions.reserveAt(request("b"), 7n))?.nonce).to.equal(7n);
      expect((await transactions.reserveAt(request("b"), 9n))?.nonce).to.equal(7n);
    });

    it("keeps send attempts in order, and rejects an attempt with another nonce or for a finished transaction", async () => {
      const { transactions } = store;
      const key = { ...ACCOUNT, key: "a" };
      await transactions.reserve(request("a"), 7n);
      expect(await transactions.addAttempt(key, attempt("one", 7n))).to.equal(true);
      expect(await transactions.addAttempt(key, attempt("two", 7n))).to.equal(true);
      expect(await transactions.addAttempt(key, attempt("three", 8n))).to.equal(false);
      const row = await transactions.find(key);
      expect(row?.status).to.equal("pending");
      expect(row?.attempts).to.deep.equal([attempt("one", 7n), attempt("two", 7n)]);
      await transactions.settleAbandoned(key);
      expect(await transactions.addAttempt(key, attempt("four", 7n))).to.equal(false);
      expect(await transactions.addAttempt({ ...key, key: "b" }, attempt("five", 7n))).to.equal(false);
    });

    it("returns a mined transaction to pending, as after a reorg, and keeps its earlier send attempts when it gets a new nonce", async () => {
      const { transactions } = store;
      const key = { ...ACCOUNT, key: "a" };
      await transactions.reserve(request("a"), 7n);
      await transactions.addAttempt(key, attempt("one", 7n));
      const outcome = { hash: id("one"), succeeded: false, blockNumber: 9n, gasUsed: 21_000n };
      await transactions.settleMined(key, outcome);
      expect((await transactions.find(key))?.outcome).to.deep.equal(outcome);
      await transactions.settleMined(key, { ...outcome, blockNumber: 10n });
      await transactions.settleAbandoned(key);
      expect((await transactions.find(key))?.outcome?.blockNumber).to.equal(10n);
      expect((await transactions.reopen(key)).status).to.equal("pending");
      expect((await transactions.find(key))?.outcome).to.equal(undefined);

      expect((await transactions.reassign(key, 6n, 0n)).nonce).to.equal(7n);
      const moved = await transactions.reassign(key, 7n, 8n);
      expect(moved.nonce).to.equal(8n);
      expect(moved.status).to.equal("reserved");
      expect(moved.attempts).to.deep.equal([attempt("one", 7n)]);
      expect((await transactions.findByNonce(ACCOUNT, 7n)).map((row) => row.key)).to.deep.equal(["a"]);
      expect((await transactions.findByNonce(ACCOUNT, 8n)).map((row) => row.key)).to.deep.equal(["a"]);
      expect(await transactions.findByNonce(ACCOUNT, 9n)).to.deep.equal([]);

      await transactions.settleMined(key, outcome);
      await transactions.reserveAt(request("b"), 8n);
      expect((await transactions.reopen(key)).status).to.equal("mined");
      expect((await transactions.open(ACCOUNT)).map((row) => row.key)).to.deep.equal(["b"]);
    });

    it("deletes a transaction's blobs once it is mined or abandoned, and can store them again if it returns to pending", async () => {
      const { transactions } = store;
      const bytes = (length: number, value: number): Uint8Array => new Uint8Array(length).fill(value);
      const blobs = [1, 2].map((n) => ({
        blob: bytes(200, n),
        commitment: bytes(48, n + 10),
        proof: bytes(48, n + 20),
      }));
      const key = { ...ACCOUNT, key: "a" };
      expect((await transactions.reserve({ ...request("a"), blobs }, 7n)).blobs).to.deep.equal(blobs);
      const priced = { ...attempt("one", 7n), maxFeePerBlobGas: 2n ** 200n };
      await transactions.addAttempt(key, priced);
      await transactions.reserve(request("b"), 7n);
      const [carrying, other] = await transactions.open(ACCOUNT);
      expect(carrying?.blobs).to.deep.equal(blobs);
      expect(carrying?.attempts).to.deep.equal([priced]);
      expect(other).not.to.have.property("blobs");
      expect((await transactions.reassign(key, 7n, 0n)).blobs).to.deep.equal(blobs);

      const outcome = { hash: id("one"), succeeded: true, blockNumber: 9n, gasUsed: 21_000n };
      await transactions.settleMined(key, outcome);
      expect(await transactions.find(key)).not.to.have.property("blobs");
      expect((await transactions.keepBlobs(key, blobs)).blobs).to.deep.equal(blobs);
      expect((await transactions.reopen(key)).blobs).to.deep.equal(blobs);
      await transactions.settleAbandoned(key);
      expect(await transactions.find(key)).not.to.have.property("blobs");
    });

    it("lists unfinished transactions in nonce order", async () => {
      const { transactions } = store;
      await transactions.reserveAt(request("b"), 9n);
      await transactions.reserveAt(request("a"), 5n);
      await transactions.reserveAt(request("c"), 7n);
      await transactions.settleMined(
        { ...ACCOUNT, key: "c" },
        { hash: id("c"), succeeded: true, blockNumber: 1n, gasUsed: 1n },
      );
      expect((await transactions.open(ACCOUNT)).map((row) => row.key)).to.deep.equal(["a", "b"]);
      expect(await transactions.open({ ...ACCOUNT, chainId: 1n })).to.deep.equal([]);
    });
  });
}

describe("Relayer Store", () => {
  describe("over SQLite", () => {
    const directory = temporaryFolder("relayer-store-");
    let count = 0;

    shouldBehaveLikeAStore(async () => ({ sqlite: join(directory, "new", `${count++}.sqlite`) }));
  });

  describe("over PostgreSQL", () => {
    let server: LocalPostgres;
    let sharedLocation: StoreLocation;
    let shared: Store;
    let count = 0;

    before(async () => {
      server = await startPostgres();
      sharedLocation = { postgres: await server.createDatabase("shared") };
      shared = await Store.open(sharedLocation);
    });

    after(async () => {
      await shared.close();
      await server.stop();
    });

    const freshLocation = async () => ({ postgres: await server.createDatabase(`store${count++}`) });
    const emptyStore = async () => {
      await deleteRows(shared.engine);
      return { location: sharedLocation, store: shared };
    };

    shouldBehaveLikeAStore(freshLocation, emptyStore);

    it("does not compress the calldata of a transaction or of its send attempts", async () => {
      const { store } = await emptyStore();
      const data = `0x${"00".repeat(10_000)}`;
      const row = await store.transactions.reserve({ ...request("a"), data }, 0n);
      await store.transactions.addAttempt(row, { ...attempt("one", 0n), raw: data });

      const { rows } = await sql`select pg_column_compression(data) as data, pg_column_compression(raw) as raw
        from transactions, transaction_attempts`.execute(store.engine.db);
      expect(rows).to.deep.equal([{ data: null, raw: null }]);
    });

    it("commits durable data synchronously if synchronous_commit is off by default [STORE-2] [STORE-5] [CHAIN-5] [EVIDENCE-1]", async () => {
      const { postgres } = await freshLocation();
      const store = await Store.open({ postgres: `${postgres}?options=-c%20synchronous_commit%3Doff` });
      const { db } = store.engine;
      const tables = ["signed", "rollup_signed", "transactions", "evidence", "watched_channels"];
      try {
        // A deferred trigger runs during the commit, and records the setting that applies to it.
        await sql`create table commits (name text, setting text)`.execute(db);
        await sql`create function record_commit() returns trigger language plpgsql as $$ begin
          insert into commits values (tg_table_name, current_setting('synchronous_commit'));
          return null;
        end $$`.execute(db);
        for (const table of tables) {
          await sql`create constraint trigger record_commit after insert on ${sql.table(table)}
            initially deferred for each row execute function record_commit()`.execute(db);
        }
        const signer = testSigner("one");
        const rollup = { chainId: 31338n, rollup: LANE.targetGateway };
        const channel = { channelId: id("channel"), version: 1n, challengeSeconds: 3_600n, response: "0x01" };
        const evidence = { validator: SENDER, offense: "false_messages", statements: [], isOwn: false, foundAt: 1 };
        await store.attestations.sign(LANE, headerAt(1n, 1n, id("acc")), signer);
        await store.rollup.sign(rollup, { batchHash: id("batch"), number: 1n, epoch: 1n }, signer);
        await store.transactions.reserve(request("a"), 0n);
        await store.evidence.add({ ...evidence, excerpt: undefined });
        await store.channels.keep({ chainId: 31338n, channels: LANE.targetGateway }, channel, 1);

        const byDefault = await sql`show synchronous_commit`.execute(db);
        expect(byDefault.rows).to.deep.equal([{ synchronous_commit: "off" }]);
        const commits = await sql`select distinct name, setting from commits`.execute(db);
        expect(commits.rows).to.have.deep.members(tables.map((name) => ({ name, setting: "on" })));
      } finally {
        await store.close();
      }
    });

    it("notifies a process of another process's signatures, also after its connection was terminated", async () => {
      const location = await freshLocation();
      const one = await Store.open(location);
      const other = await Store.open(location);
      const engine = openPostgres<Schema>(location.postgres, () => undefined);
      try {
        let heard = 0;
        other.onAttested(() => heard++);
        let block = 1n;
        const isHeard = async (): Promise<boolean> => {
          const before = heard;
          await one.attestations.sign(LANE, headerAt(block, block, id(`acc ${block}`)), testSigner("one"));
          block += 1n;
          // A notification is lost if the listener is not connected yet, so the caller signs again.
          return until("the notification arrives", () => heard > before, { timeout: 500 }).catch(() => false);
        };
        await until("the other store is notified", isHeard);
        await sql`select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'relayer notifier'`.execute(
          engine.db,
        );
        await until("the other store is notified after reconnecting", isHeard);
      } finally {
        for (const each of [engine, one, other]) await each.close();
      }
    });

    it("keeps working after a connection breaks in the middle of a transaction", async () => {
      const broken: string[] = [];
      const engine = openPostgres<Schema>((await freshLocation()).postgres, ({ message }) => broken.push(message));
      const { db } = engine;
      try {
        const transaction = db.transaction().execute(async (tx) => {
          const { rows } = await sql<{ pid: number }>`select pg_backend_pid() as pid`.execute(tx);
          await sql`select pg_terminate_backend(${rows[0]?.pid})`.execute(db);
          await until("the store reports the broken connection", () => broken.length > 0);
          await sql`select 1`.execute(tx);
        });
        expect(await transaction.catch(() => "rolled back")).to.equal("rolled back");
        expect((await sql<{ one: number }>`select 1 as one`.execute(db)).rows).to.deep.equal([{ one: 1 }]);
      } finally {
        await engine.close();
      }
    });

    it("waits for another process's migration even if it takes longer than the query timeout", async () => {
      const location = await freshLocation();
      const engine = openPostgres<Schema>(location.postgres, () => undefined);
      try {
        const [first, ...later] = MIGRATIONS as readonly [Migration];
        const statements = [...first.statements, `select pg_sleep(${(2 * SHORT_MS) / 1_000})`];
        const slow = migrate(engine, [{ ...first, statements }, ...later]);
        await until(
          "a migration holds the advisory lock",
          async () =>
            (await sql`select 1 from pg_locks where locktype = 'advisory' and granted`.execute(engine.db)).rows.length >
            0,
        );
        const store = await Store.open(location, undefined, { queryTimeoutMs: SHORT_MS });
        await store.check();
        await store.close();
        await slow;
      } finally {
        await engine.close();
      }
    });

    it("fails with a retriable error if the connection breaks, but not if the statement is wrong", async () => {
      const engine = openPostgres<Schema>((await freshLocation()).postgres, () => undefined, {
        queryTimeoutMs: SHORT_MS,
      });
      const nowhere = openPostgres<Schema>("postgres://127.0.0.1:9/none", () => undefined);
      try {
        const asked = [
          sql`select pg_terminate_backend(pg_backend_pid())`.execute(engine.db),
          sql`select pg_sleep(60)`.execute(engine.db),
          sql`select 1`.execute(nowhere.db),
          sql`select 1 / 0`.execute(engine.db),
        ];
        expect(await Promise.all(asked.map((each) => each.catch(isRetriable)))).to.deep.equal([
          true,
          true,
          true,
          false,
        ]);
      } finally {
        await Promise.all([engine.close(), nowhere.close()]);
      }
    });

    it("times out queries that get no response, and frees their connections", async () => {
      const engine = openPostgres<Schema>((await freshLocation()).postgres, () => undefined, {
        queryTimeoutMs: SHORT_MS,
      });
      try {
        const asked = Array.from({ length: 20 }, () =>
          sql`select pg_sleep(60)`.execute(engine.db).catch(() => "given up"),
        );
        expect(await Promise.all(asked)).to.deep.equal(asked.map(() => "given up"));
        expect((await sql<{ one: number }>`select 1 as one`.execute(engine.db)).rows).to.deep.equal([{ one: 1 }]);
      } finally {
        await engine.close();
      }
    });
  });
});
