import { expect } from "chai";
import { id } from "ethers";
import type { Header } from "../../../protocol/crosschain/header";
import { laneTarget } from "../../../relayer/store/repositories/signingGuard";
import { ROWS_PER_STEP } from "../../../relayer/store/retention/deleteOldest";
import { NONCES_PER_STEP } from "../../../relayer/store/repositories/retentionRepository";
import {
  EVIDENCE_SECONDS,
  PERIOD_SECONDS,
  TRANSACTION_SECONDS,
} from "../../../relayer/store/retention/retentionWindows";
import type { Schema } from "../../../relayer/store/schema";
import type { Store } from "../../../relayer/store/store";
import { KeySigner } from "../../../runtime/config/keystore";
import { drain, pruneAfterWindow, START } from "../../support/store/pruning";
import { LANE, headerAt, messagesUpTo, resultAt } from "../../support/store/storeSamples";

const TARGET = laneTarget(LANE);
const ROLLUP = { chainId: 31_337n, rollup: "0x00000000000000000000000000000000000000AB" };
const OWN = new KeySigner(id("own"));
const PEER = new KeySigner(id("peer"));
const ACCOUNT = { chainId: 31_337n, sender: OWN.address };

const range = (first: bigint, last: bigint): bigint[] =>
  Array.from({ length: Number(last - first + 1n) }, (_, offset) => first + BigInt(offset));

/** The lane header of block `10 * n`, which covers message `n` and acknowledgment `n`. */
const headerOf = (n: bigint): Header => headerAt(10n * n, n, id(`acc ${n}`), n, id(`res ${n}`));

const signedBy = (key: KeySigner, header: Header) => ({
  header,
  target: TARGET,
  signer: key.address,
  signature: key.signHeader(header, TARGET),
});

const codeOf = (signing: Promise<unknown>): Promise<unknown> =>
  signing.then(
    () => "signed",
    (error: { readonly code?: string }) => error.code,
  );

/** Tests pruning. `store` is open; `another` opens the same data again, as a second process does. */
export function shouldPrune(store: () => Store, another: () => Promise<Store>): void {
  const counts = async (...tables: readonly (keyof Schema)[]): Promise<readonly number[]> =>
    Promise.all(tables.map(async (table) => (await store().engine.db.selectFrom(table).selectAll().execute()).length));

  describe("pruning a lane", () => {
    const TABLES = ["messages", "results", "headers", "attestations", "deliveries", "signed"] as const;
    const pruneTo = (acknowledged: bigint, ackSeq = acknowledged) =>
      pruneAfterWindow((time) => store().retention.pruneLane(LANE, { acknowledged, ackSeq, time }));

    beforeEach(() =>
      store().transaction(async ({ blocks, attestations, deliveries }) => {
        for (const n of range(1n, 5n)) {
          const header = headerOf(n);
          await blocks.record(LANE, {
            cursor: header.sourceBlock,
            header,
            messages: messagesUpTo(n, n),
            results: [resultAt(n, n, n)],
          });
          await attestations.sign(LANE, header, OWN);
          await attestations.collect(LANE, [signedBy(PEER, header)], 9);
          const plan = { inSeq: n - 1n, ackSeq: n - 1n, first: n, last: n, results: 1n, plannedAt: 0 };
          await deliveries.plan(LANE, { ...plan, key: `${n}`, sourceBlock: header.sourceBlock });
        }
      }),
    );

    it("counts the retention period from the time that a message was acknowledged, however old its rows are", async () => {
      const prune = (acknowledged: bigint, time: bigint) =>
        drain(() => store().retention.pruneLane(LANE, { acknowledged, ackSeq: acknowledged, time }));
      const settledAt = START + 10n * EVIDENCE_SECONDS;
      await prune(1n, START);
      await prune(4n, settledAt);
      await prune(4n, settledAt + EVIDENCE_SECONDS - 1n);
      expect(await counts(...TABLES)).to.deep.equal([5, 5, 5, 10, 5, 15]);
      await prune(4n, settledAt + EVIDENCE_SECONDS + PERIOD_SECONDS);
      expect(await counts(...TABLES)).to.deep.equal([2, 2, 2, 4, 2, 6]);
    });

    for (const [what, acknowledged, ackSeq] of [
      ["messages that are not acknowledged", 2n, 5n],
      ["acknowledgments that are not delivered", 5n, 2n],
    ] as const) {
      it(`retains ${what} [STORE-6]`, async () => {
        await pruneTo(acknowledged, ackSeq);
        const { blocks } = store();
        expect((await blocks.messages(LANE, 1n, 5n)).map(({ seq }) => seq)).to.deep.equal(range(2n, 5n));
        expect((await blocks.results(LANE, 0n, 5n)).map(({ last }) => last)).to.deep.equal(range(2n, 5n));
      });
    }

    it("keeps an idle lane's last message and acknowledgment, so that the lane can continue [STORE-6]", async () => {
      await pruneTo(5n);
      const { blocks, attestations } = store();
      expect([(await blocks.lastMessage(LANE))?.seq, (await blocks.lastResult(LANE))?.index]).to.deep.equal([5n, 5n]);
      expect(await codeOf(attestations.sign(LANE, { ...headerOf(5n), sourceBlock: 60n, epoch: 2n }, OWN))).to.equal(
        "signed",
      );
    });

    it("throws SIGNING_CONFLICT for a lane header that could contradict a pruned signature [STORE-2]", async () => {
      await pruneTo(4n);
      const { attestations } = await another();
      const conflicts = [3n, 4n].flatMap((n) => [
        { ...headerOf(6n), sourceBlock: 10n * n },
        { ...headerOf(6n), toSeq: n },
        { ...headerOf(6n), ackSeq: n },
      ]);
      for (const header of conflicts) {
        expect(await codeOf(attestations.sign(LANE, header, OWN))).to.equal("SIGNING_CONFLICT");
      }
      expect(await codeOf(attestations.sign(LANE, headerOf(6n), OWN))).to.equal("signed");
    });

    it("signs no conflicting lane header while another process is pruning [STORE-2]", async () => {
      const { attestations } = await another();
      let isDone = false;
      const pruning = pruneTo(4n).finally(() => {
        isDone = true;
      });
      for (let i = 0; i < 200 && !isDone; i++) {
        expect(await codeOf(attestations.sign(LANE, { ...headerOf(6n), toSeq: 2n }, OWN))).not.to.equal("signed");
      }
      await pruning;
    });

    it("ignores pruned signatures that a peer still serves", async () => {
      await pruneTo(4n);
      const { attestations } = store();
      expect(await attestations.adopt(LANE, signedBy(OWN, headerOf(2n)))).to.equal(false);
      expect(await attestations.collect(LANE, [signedBy(PEER, headerOf(2n))], 9)).to.equal(0);
      expect(await counts("headers")).to.deep.equal([2]);
    });
  });

  describe("pruning signer set rotations", () => {
    const sign = (epoch: bigint, validUntil = 1n) =>
      codeOf(store().attestations.signRotation(TARGET, { epoch, validUntil, signers: [OWN.address] }, OWN));
    const pruneTo = (position: bigint) =>
      pruneAfterWindow((time) => store().retention.pruneRotations(TARGET, { position, time }));

    beforeEach(async () => {
      for (const epoch of range(1n, 5n)) await sign(epoch);
    });

    it("retains the rotations that a lagging gateway needs, and refuses to sign a pruned epoch again [STORE-2]", async () => {
      await pruneTo(3n);
      expect(await counts("rotations", "signed")).to.deep.equal([3, 3]);
      expect([await sign(2n, 9n), await sign(3n, 9n)]).to.deep.equal(["SIGNING_CONFLICT", "SIGNING_CONFLICT"]);
    });

    it("still signs the rotation to the next epoch if old rotations were pruned based on a gateway epoch far in the future", async () => {
      await pruneTo(1_000n);
      expect(await sign(6n)).to.equal("signed");
    });
  });

  describe("pruning rollup data", () => {
    it("deletes the certificates and proofs of final batches, and refuses to certify a pruned batch number again [STORE-5]", async () => {
      const { rollup, retention } = store();
      const sign = (number: bigint, name: string, target = ROLLUP) =>
        codeOf(rollup.sign(target, { batchHash: id(`${name} ${number}`), number, epoch: 1n }, OWN));
      for (const number of range(1n, 4n)) {
        await sign(number, "batch");
        await rollup.claimProof(ROLLUP, { batchHash: id(`${number}`), number, prover: "0x", segment: 0, salt: "0x" });
      }
      await pruneAfterWindow((time) => retention.pruneBatches(ROLLUP, { position: 3n, time }));
      expect(await counts("rollup_certificates", "rollup_signed", "rollup_proofs")).to.deep.equal([2, 2, 2]);
      expect([await sign(2n, "other"), await sign(5n, "batch")]).to.deep.equal(["SIGNING_CONFLICT", "signed"]);
      expect(await sign(2n, "other", { ...ROLLUP, chainId: 1n })).to.equal("signed");
    });

    it("deletes L1 queue entries in bounded steps, also when two processes prune concurrently", async () => {
      const { rollup, retention } = store();
      const other = await another();
      const last = BigInt(3 * ROWS_PER_STEP);
      await rollup.keepEntries(ROLLUP, new Map(range(0n, last).map((number) => [number, Uint8Array.of(1)])), 1n);
      await retention.pruneEntries(ROLLUP, { position: last, time: START });
      const later = { position: last, time: START + 2n * EVIDENCE_SECONDS };
      expect(await retention.pruneEntries(ROLLUP, later)).to.equal(true);
      expect(await counts("rollup_queue_entries")).to.deep.equal([2 * ROWS_PER_STEP + 1]);
      await Promise.all([retention, other.retention].map((each) => drain(() => each.pruneEntries(ROLLUP, later))));
      expect([...(await rollup.entries(ROLLUP, 0n, last + 1n)).keys()]).to.deep.equal([last]);
    });

    it("deletes its timestamped records of the L1 queue position once they are no longer needed to measure the retention period", async () => {
      for (const day of range(0n, 40n)) {
        await store().retention.pruneEntries(ROLLUP, { position: day, time: START + day * 86_400n });
      }
      expect((await counts("settlements"))[0]).to.be.at.most(Number(EVIDENCE_SECONDS / 86_400n) + 2);
    });
  });

  describe("pruning transactions", () => {
    /** Stores a transaction that ends with the given status, in the block whose number is its nonce. */
    const add = (nonce: bigint, status: "mined" | "abandoned" | "pending", value = 0n) =>
      store().transaction(async ({ transactions }) => {
        const request = { ...ACCOUNT, key: `${nonce}`, to: ROLLUP.rollup, data: "0x1234", gasLimit: 1n, createdAt: 0 };
        const row = await transactions.reserve({ ...request, value }, nonce);
        const hash = id(`${nonce}`);
        const fees = { maxFeePerGas: 1n, maxPriorityFeePerGas: 1n };
        await transactions.addAttempt(row, { hash, raw: "0x02", nonce, kind: "call", createdAt: 0, ...fees });
        if (status === "abandoned") await transactions.settleAbandoned(row);
        const outcome = { hash, succeeded: nonce % 2n === 0n, blockNumber: nonce, gasUsed: 1n };
        if (status === "mined") await transactions.settleMined(row, outcome);
      });
    const pruneAt = (number: bigint) =>
      pruneAfterWindow(
        (timestamp) => store().retention.pruneTransactions(ACCOUNT.chainId, { number, timestamp }),
        TRANSACTION_SECONDS,
      );
    const find = (nonce: bigint) => store().transactions.find({ ...ACCOUNT, key: `${nonce}` });

    it("deletes finalized transactions, and retains those that a reorg could drop [STORE-6]", async () => {
      const last = NONCES_PER_STEP + 4n;
      for (const nonce of range(0n, last)) await add(nonce, nonce === 1n ? "abandoned" : "mined");
      await pruneAt(last - 2n);
      expect(await counts("transactions", "transaction_attempts")).to.deep.equal([3, 3]);
    });

    it("retains a pending transaction [STORE-6]", async () => {
      for (const nonce of range(0n, 3n)) await add(nonce, nonce === 1n ? "pending" : "mined");
      await pruneAt(9n);
      expect([await find(0n), (await find(1n))?.attempts.length]).to.deep.equal([undefined, 1]);
    });

    it("retains the idempotency key and outcome of every payment, even one that reverted or was abandoned", async () => {
      for (const nonce of range(0n, 3n)) await add(nonce, nonce === 2n ? "abandoned" : "mined", 5n);
      await pruneAt(9n);
      const rows = await Promise.all(range(0n, 2n).map(find));
      expect(rows.map((row) => [row?.outcome?.succeeded, row?.data, row?.attempts.length])).to.deep.equal([
        [true, "0x", 0],
        [false, "0x", 0],
        [undefined, "0x1234", 1],
      ]);
    });
  });
}
