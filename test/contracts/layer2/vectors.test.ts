import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MaxUint256, TypedDataEncoder, ZeroAddress, hexlify, keccak256 } from "ethers";
import { ethers, network } from "hardhat";
import { TRANSACTIONS, typedFields, type TransactionKind } from "../../../protocol/layer2/transactions/transactions";
import {
  entryVectors,
  leafVectors,
  segmentVectors,
  transactionVectors,
  treeVectors,
  workVectors,
} from "../../support/layer2/vectors";
import { deployVerifier } from "../../support/layer2/verifierCall";

/** Encoding of a field in `LedgerLeaves`: its offset and its length. */
const field = (offset: number, bytes: number): number => (offset << 8) | bytes;

const repeated = (sizes: readonly number[], times: number): number[] =>
  Array<readonly number[]>(times).fill(sizes).flat();
const SESSION = [4, 16, 1, 1, 1, 4, 4, 8, 8, 32, 8, 1, ...repeated([4, 20, 1, 8], 8)];
const MARKET = [32, 4, 2, 2, 16, 16];
const SIZES: Readonly<Record<string, readonly number[]>> = {
  Account: [20, 8, ...repeated([20, 8, 1, 8, 4, 16, 8], 4)],
  Balance: [4, 4, 16],
  Item: [4, 32, 8, 8, 4, 4, 2, 16, 8, 20, 20],
  Allowance: [4, 32, 8],
  Game: [8, 20, 4, 2, 4, 16, 1],
  Session: SESSION,
  Exit: [20, 4, 16, 20, 16, 4, 8, 8],
  ItemExit: [20, 32, 8, 20],
  FeeExit: [8, 4, 16],
  FinishedSession: SESSION,
  Market: MARKET,
  MarketExit: MARKET,
};

async function deployFormats() {
  const { rules } = segmentVectors();
  await network.provider.send("hardhat_setCode", [rules.address, rules.code]);
  return {
    formats: await ethers.deployContract("LedgerFormatsMock"),
    tree: await ethers.deployContract("LedgerTreeMock"),
    verifier: await deployVerifier(),
  };
}

describe("L2 ledger in Solidity: shared test vectors", () => {
  it("decodes each transaction to the expected fields, and to the same EIP-712 digest as ethers", async () => {
    const { formats } = await loadFixture(deployFormats);
    const { domain, transactions } = transactionVectors();
    expect(transactions).to.have.lengthOf(Object.keys(TRANSACTIONS).length);
    const word = ([name, value]: [string, string | number]): bigint =>
      ["setup", "move", "items", "guests"].includes(name) ? BigInt(keccak256(value as string)) : BigInt(value);
    for (const { transaction, bytes, leafContext = {}, signerAccount, digest } of transactions) {
      const { kind, signerSlot = 0, ...values } = transaction;
      const words = Object.entries(leafContext).map(word);
      const separator = TypedDataEncoder.hashDomain(domain);
      const { holder, owner, nonce } = signerAccount ?? { holder: 0, owner: ZeroAddress, nonce: "0" };
      const [ok, type, fields, found] = await formats.transaction(
        bytes,
        words,
        [holder, owner, signerSlot, nonce],
        separator,
      );
      expect([ok, Number(type)], kind).to.deep.equal([true, TRANSACTIONS[kind as TransactionKind].type]);
      const expected = Object.entries(values).map(word);
      expect([...fields], kind).to.deep.equal(expected);
      if (digest === undefined) continue;
      expect(found, kind).to.equal(digest);
      const types = { [kind]: [...typedFields(kind as TransactionKind)] };
      expect(
        TypedDataEncoder.hash(domain, types, { ...values, ...leafContext, ...signerAccount, signerSlot }),
        kind,
      ).to.equal(digest);
    }
  });

  it("reads each state tree leaf's fields at the expected byte offsets", async () => {
    const { formats } = await loadFixture(deployFormats);
    for (const { leaf, bytes, hash } of leafVectors()) {
      const { kind, keys = [], offer = {}, seats = [], state, ...own } = leaf;
      const head = Object.entries(own).filter(([name]) => name !== "guests" && name !== "items");
      const fields = [Object.fromEntries(head), ...keys, offer, ...seats].flatMap((part) => Object.values(part));
      let offset = 1;
      const places = SIZES[kind]!.slice(0, fields.length).map((size) => {
        const place = field(offset, size);
        offset += size;
        return place;
      });
      const values = await formats.leaf(bytes, places);
      expect([...values], kind).to.deep.equal(fields.map((value) => BigInt(value as string)));
      expect(keccak256(bytes), kind).to.equal(hash);
      if (kind !== "Session") continue;
      const [balances, found] = await formats.session(bytes);
      expect([balances.map(Number), found]).to.deep.equal([seats.map(({ balance }) => balance), state]);
    }
  });

  it("computes the expected Merkle root from each multiproof", async () => {
    const { tree } = await loadFixture(deployFormats);
    for (const { root, proofs } of treeVectors()) {
      for (const { indices, leaves, siblings } of proofs) {
        const [found] = await tree.multiproofRoot(indices, leaves, siblings);
        expect(found).to.equal(root);
      }
    }
  });

  it("decodes each type of L1 queue entry to the expected fields", async () => {
    const { formats } = await loadFixture(deployFormats);
    const kinds = {
      Deposit: 1,
      ItemDeposit: 2,
      Forced: 3,
      ListGame: 4,
      Allow: 5,
      ListItem: 6,
      CloseGame: 7,
      ReopenGame: 8,
    } as const;
    const vectors = entryVectors();
    expect(new Set(vectors.map(({ entry }) => entry.kind)).size).to.equal(Object.keys(kinds).length);
    for (const { bytes, entry, entryHash } of vectors) {
      const [kind, queuedAt, valid, transactionKind, sender, lastNonce] = await formats.entry(bytes);
      expect([Number(kind), queuedAt]).to.deep.equal([kinds[entry.kind], BigInt(entry.queuedAt)]);
      expect(keccak256(bytes)).to.equal(entryHash);
      if (entry.kind !== "Forced") continue;
      const { transaction } = entry;
      expect(valid).to.equal(transaction !== undefined);
      expect(Number(transactionKind)).to.equal(transaction === undefined ? 0 : TRANSACTIONS[transaction.kind].type);
      expect(sender.toLowerCase()).to.equal(entry.sender);
      if (valid) expect(lastNonce).to.equal(entry.lastNonce === undefined ? MaxUint256 : BigInt(entry.lastNonce));
    }
  });

  it("executes each segment to the expected state and result codes [ROLLUP-2] [WORK-1]", async () => {
    const { verifier } = await loadFixture(deployFormats);
    const separator = TypedDataEncoder.hashDomain(transactionVectors().domain);
    const segments = [...segmentVectors().segments, ...workVectors()];
    for (const [number, { before, context, body, witness, results, after }] of segments.entries()) {
      const [state, found] = await verifier.execute(before, { ...context, separator }, body, witness);
      expect(found.map(Number), `segment ${number}`).to.deep.equal(results);
      expect([state.root, Number(state.nextLeaf), state.queue.toString(), state.work.toString()]).to.deep.equal([
        after.root,
        after.nextLeaf,
        after.queue,
        after.work,
      ]);
      const packed = ethers.solidityPacked(["bytes32", "uint32", "uint64", "uint64"], [...state]);
      expect(hexlify(keccak256(packed))).to.equal(after.hash);
    }
  });
});
