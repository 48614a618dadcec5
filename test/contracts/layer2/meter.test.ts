import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { dataLength, hexlify } from "ethers";
import { ethers, network } from "hardhat";
import { BYTE, SEGMENT_METER, MAX_IN_SEGMENT } from "../../../protocol/layer2/batches/meter";
import { mined } from "../../../sdk/chain/mined";
import {
  HEAVY_RULES,
  PLAIN_ENTRIES,
  TRANSACTION_KINDS,
  fill,
  filled,
  heavySegment,
  meterOfPart,
  type HeavySegment,
  type Part,
} from "../../support/layer2/heaviestSegments";
import { deployVerifier, verifierCall } from "../../support/layer2/verifierCall";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { TRANSACTIONS } from "../../../protocol/layer2/transactions/transactions";
import { scaled } from "../../support/operationCount";

/** Gas of a proof in one transaction: the rest is for the contract that calls the verifier. */
const MAX_GAS = 9_500_000;
/** Bytes of a proof: the transaction's limit is 100,000, of which 6,000 are reserved for a body. */
const MAX_WITNESS_BYTES = 86_000;

const PARTS: readonly Part[] = [
  ...TRANSACTION_KINDS,
  ...TRANSACTION_KINDS.map((kind): Part => `Forced${kind}`),
  ...PLAIN_ENTRIES,
  "Malformed",
];

async function deployHeavyRules() {
  const [sender] = await ethers.getSigners();
  for (const { address, code } of Object.values(HEAVY_RULES)) {
    await network.provider.send("hardhat_setCode", [hexlify(address), code]);
  }
  const verifier = await deployVerifier();

  /** Executes a segment in a call, and returns the calldata. The verifier's result must equal TypeScript's. */
  const verify = async (segment: HeavySegment): Promise<string> => {
    const call = verifierCall(segment.before, segment.context, segment.body, segment.witness);
    const [after, results] = await verifier.execute(...call);
    expect(results.map(Number)).to.deep.equal([...segment.result.entries, ...segment.result.transactions]);
    expect([after.root, Number(after.nextLeaf), after.queue, after.work]).to.deep.equal([
      hexlify(segment.after.root),
      segment.after.nextLeaf,
      segment.after.queue,
      segment.after.work,
    ]);
    return verifier.interface.encodeFunctionData("execute", call);
  };

  /** Verifies a segment, and returns its cost in a transaction. */
  const costOf = async (segment: HeavySegment): Promise<{ readonly gas: number; readonly bytes: number }> => {
    const data = await verify(segment);
    const sent = await sender!.sendTransaction({ to: verifier, data, gasLimit: MAX_GAS });
    const receipt = await mined(sent);
    return { gas: Number(receipt.gasUsed), bytes: dataLength(data) };
  };
  return { verify, costOf, nothing: await costOf(heavySegment([])) };
}

describe("L2 ledger: the per-segment gas meter, which keeps a fraud proof small enough for one L1 transaction [gas]", () => {
  it("charges each operation type at least the gas and calldata of its worst-case proof in a full state tree", async () => {
    const { costOf, nothing } = await loadFixture(deployHeavyRules);
    for (const part of PARTS) {
      const segment = heavySegment([part]);
      const { gas, bytes } = await costOf(segment);
      const result = segment.result.entries[0] ?? segment.result.transactions[0];
      expect(result, part).to.equal(part === "Malformed" ? RESULT.Malformed : RESULT.Applied);
      expect(meterOfPart(part), `gas of ${part}`).to.be.at.least(gas - nothing.gas);
      expect(meterOfPart(part), `bytes of ${part}`).to.be.at.least(BYTE * (bytes - nothing.bytes));
    }
  });

  it("charges each operation type enough to cover its fraud proof's calldata, even if it fails after reading the largest possible leaves", async () => {
    const { verify, nothing } = await loadFixture(deployHeavyRules);
    const cases: (readonly [Part, readonly string[]])[] = [["SessionOpen", ["at"]]];
    for (const part of PLAIN_ENTRIES) cases.push([part, ["leaf"]]);
    for (const kind of TRANSACTION_KINDS) {
      const fields = Object.entries(TRANSACTIONS[kind].fields);
      const names = fields.filter(([name, wire]) => wire === "u32" && !name.endsWith("Seconds")).map(([name]) => name);
      // A forced transaction has more bytes than a signed one.
      for (const long of [names, ...(names.length > 1 ? names.map((name) => [name]) : [])]) {
        cases.push([`Forced${kind}`, long]);
      }
    }
    for (const [part, long] of cases) {
      const bytes = dataLength(await verify(heavySegment([part], 1, undefined, undefined, long)));
      expect(meterOfPart(part), `${part}: ${long.join()}`).to.be.at.least(BYTE * (bytes - nothing.bytes));
    }
  });

  it("allows at most 16 signed transactions in a segment, in any mix of types", () => {
    for (const kind of TRANSACTION_KINDS.filter((some) => TRANSACTIONS[some].signed)) {
      expect((MAX_IN_SEGMENT + 1) * meterOfPart(kind), kind).to.be.above(SEGMENT_METER);
    }
  });

  it("fits 16 transfers, 7 moves, or at least 3 operations of any type in one segment", () => {
    expect([fill("Transfer").length, fill("SessionMove").length]).to.deep.equal([16, 7]);
    for (const part of PARTS) expect(fill(part).length, part).to.be.at.least(3);
  });

  it("keeps the proof of a worst-case full segment within the gas and size limits of one transaction", async () => {
    const { costOf } = await loadFixture(deployHeavyRules);
    const segments: readonly (readonly Part[])[] = [
      fill("SessionMove", "GrantKey"),
      fill("ForcedSessionJoin", "CollectFees"),
      fill("SessionSettle", "OpenBalance"),
      fill("ForcedSessionLeave"),
      fill("ForcedGiveSeat", "SessionLeave"),
      fill("ItemBuy", "ItemBurn"),
      fill("ForcedSessionOpen"),
      fill("Deposit"),
      fill("SessionTimeout", "OpenBalance"),
      [...fill("SessionTimeout").slice(0, 2), ...fill("ItemTransfer").slice(0, 5)],
      // Each call of `SessionExecutor` copies all leaves of the segment.
      ...[4, 6].map((moves) => filled(fill("SessionMove").slice(0, moves), "GiveSeat", "SessionLeave", "CollectFees")),
      ...[2, 3].map((ends) =>
        filled(fill("SessionTimeout").slice(0, ends), "SessionJoin", "SessionLeave", "CollectFees"),
      ),
    ];
    const mostGas = fill("ForcedSessionMove");
    const mostBytes = fill("ForcedItemOffer");
    const rejected = [fill("ForcedTransfer"), mostBytes];
    for (const parts of scaled([mostGas, mostBytes], [mostGas, ...segments, ...rejected])) {
      const long = rejected.includes(parts) ? ["from", "to", "item", "receive", "market"] : [];
      const segment = heavySegment(parts, 1, undefined, undefined, long);
      expect(segment.meter, parts.join()).to.be.at.most(SEGMENT_METER);
      const { gas, bytes } = await costOf(segment);
      expect(gas, parts.join()).to.be.at.most(MAX_GAS);
      expect(bytes - segment.body.length, parts.join()).to.be.at.most(MAX_WITNESS_BYTES);
    }
  });
});
