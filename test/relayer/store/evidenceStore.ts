import { expect } from "chai";
import { id } from "ethers";
import { targetOf } from "../../../relayer/cassini/lane";
import { MAX_CANDIDATES } from "../../../relayer/store/repositories/evidenceRepository";
import { digestOf } from "../../../relayer/store/statement";
import type { Store } from "../../../relayer/store/store";
import type { Attestation } from "../../../runtime/ports";
import { LANE, headerAt, resultAt, testSigner } from "../../support/store/storeSamples";

const { address: SIGNER } = testSigner("offender");
const TARGET = { chainId: LANE.targetChainId, gateway: LANE.targetGateway.toLowerCase() };

const statementAt = (block: bigint, signer = SIGNER): Attestation => ({
  header: headerAt(block, 1n, id("acc")),
  target: TARGET,
  signer,
  signature: `0x${"11".repeat(64)}`,
});

/** @param another Opens the same database as a second process would. */
export function shouldKeepEvidence(store: () => Store, another: () => Promise<Store>): void {
  describe("slashing evidence", () => {
    const { first, last, failures, payout } = resultAt(1n, 1n, 2n, 2n ** 255n);
    const evidence = {
      validator: testSigner("validator").address,
      offense: "false_acknowledgments",
      isOwn: false,
      statements: [statementAt(2n ** 64n - 1n)],
      foundAt: 1_700_000_000_000,
      excerpt: { resAcc: id("head"), records: [{ first, last, failures, payout }] },
    };

    it("keeps one entry per validator, and replaces it only after it has expired", async () => {
      const one = store().evidence;
      const two = (await another()).evidence;
      const newer = { ...evidence, offense: "false_messages", excerpt: undefined };
      expect([await one.add(evidence), await two.add(newer)]).to.deep.equal([true, false]);
      expect(await two.all()).to.deep.equal([{ ...evidence, status: "open" }]);
      await one.close(evidence.validator, "expired", 1);
      expect(await two.add(newer)).to.equal(true);
      await two.close(evidence.validator, "slashed", 2);
      expect([await one.close(evidence.validator, "expired", 3), await one.add(evidence)]).to.deep.equal([
        false,
        false,
      ]);
      expect(await one.all()).to.deep.equal([{ ...newer, status: "slashed" }]);
    });

    it("deletes old signatures that were kept as possible evidence, and old closed cases, but never an open case", async () => {
      const repository = store().evidence;
      await repository.add(evidence);
      await repository.addCandidate(statementAt(1n), "peer");
      await repository.markSeen(5n);
      await repository.deleteBefore(5_000);
      expect(await repository.candidates(SIGNER, 5n)).to.deep.equal([statementAt(1n)]);
      await repository.deleteBefore(2 * evidence.foundAt);
      expect([await repository.candidates(SIGNER, 5n), (await repository.all()).length]).to.deep.equal([[], 1]);
      await repository.close(evidence.validator, "slashed", 7);
      await repository.deleteBefore(8);
      expect(await repository.all()).to.deep.equal([]);
    });

    it("caps the signatures kept as possible evidence per key and origin (peer or chain), and evicts only those already checked", async () => {
      const repository = store().evidence;
      for (let block = 1n; block <= MAX_CANDIDATES; block++) {
        await repository.addCandidate(statementAt(block), "peer");
        if (block === 1n) await repository.markSeen(1n);
      }
      const next = statementAt(1_000n);
      expect(await repository.addCandidate(next, "peer")).to.equal(false);
      expect(await repository.addCandidate(statementAt(2_000n), "chain")).to.equal(true);
      expect(await repository.addCandidate(statementAt(1n, evidence.validator), "peer")).to.equal(true);
      await repository.markSeen(2n);
      await repository.markChecked(SIGNER, 2n, 3n, []);
      expect(await repository.signersToCheck(2n, 2n)).to.deep.equal([evidence.validator]);
      expect(await repository.addCandidate(next, "peer")).to.equal(true);
      await repository.markSeen(4n);
      const kept = (await repository.candidates(SIGNER, 4n)).map(digestOf);
      expect(kept).to.have.length(MAX_CANDIDATES + 1);
      expect(kept)
        .to.include(digestOf(next))
        .and.not.include(digestOf(statementAt(1n)));
    });

    it("never lowers the block number up to which a chain has been searched for evidence", async () => {
      for (const block of [5n, 9n, 7n]) await store().evidence.advance(1n, block);
      expect([await store().evidence.cursor(1n), await store().evidence.cursor(2n)]).to.deep.equal([9n, undefined]);
    });

    it("lists a signature as unverified until the relayer has derived the same lane header itself", async () => {
      const { attestations, blocks, unverifiedHeaders } = store();
      const statement = { ...statementAt(8n), target: targetOf(LANE) };
      await attestations.collect(LANE, [statement], 1);
      expect(await unverifiedHeaders.signatures(LANE, 0, 9)).to.deep.equal([statement]);
      expect(await unverifiedHeaders.isVerified(LANE, digestOf(statement))).to.equal(false);
      await blocks.record(LANE, { cursor: 8n, messages: [], results: [], header: statement.header });
      expect(await unverifiedHeaders.signatures(LANE, 0, 9)).to.deep.equal([]);
      expect(await unverifiedHeaders.isVerified(LANE, digestOf(statement))).to.equal(true);
    });
  });
}
