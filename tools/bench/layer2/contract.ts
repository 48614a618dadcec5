import { setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { AbiCoder, ZeroAddress, formatEther, hexlify, randomBytes } from "ethers";
import { ethers } from "hardhat";
import { localRollup } from "../../../deploy/parameters/layer2";
import { stateHash, encodeSegments, type PostedSegment } from "../../../protocol/layer2/batch";
import { BLOB_OPENING_TYPE, encodeBlobs, openBlobSegment } from "../../../protocol/layer2/batches/blobs";
import { MICROS } from "../../../protocol/layer2/batches/batchRateLimiter";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import {
  TRANSACTIONS,
  encodeTransaction,
  type TransactionOf,
} from "../../../protocol/layer2/transactions/transactions";
import { createKzg, type BlobKzg } from "../../../relayer/layer2/kzg/kzg";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { startAnvil } from "../../../devnet/nodes/nodes";
import { mined } from "../../../sdk/chain/mined";
import { TIME, crypto, player } from "../../../test/support/layer2/ledger";
import { HEAVY_RULES, heaviestSegment } from "../../../test/support/layer2/heaviestSegments";
import {
  DAY,
  HOUR,
  Layer2,
  PARAMS,
  claimOn,
  commit,
  deployRollup,
  deployRollupFrom,
  type Draft,
  type DraftSegment,
  type PostedBatch,
  type RollupFixture,
} from "../../../test/support/layer2/rollup";
import { Random } from "../../../test/support/random";
import { accountsOn, providerAt } from "../../../test/support/localAccounts";

const LEAVES = 1_000_000;
const PER_SEGMENT = 16;
const SEGMENTS = 64;
/** Index of the invalid segment, in the middle of a batch of 64 segments. */
const AT = 32;
const GAS_LIMIT = 16_000_000;

type Curve = Readonly<Record<string, number>>;

/**
 * Measures the gas of posting batches and of fraud proofs from transaction receipts. It uses Prague rules, including
 * their calldata price floor.
 */
export async function contractGas(): Promise<Record<string, Curve | Record<string, Curve>>> {
  const world = await millionLeaves();
  const blob = await blobGas(createKzg(), world);
  const proofGas = { ...(await calldataProofs(world)), heaviest: await heaviestProof() };
  const gasPerTx = { calldata: await calldataPerTx(), blob: blob.perTx };
  return { gasPerTx, proofGas, proofGasBlob: blob.proofs, queueBnb: await queuePrices() };
}

/**
 * Computes L1 queue fees in BNB at the rates of live networks, excluding gas. `hourAtPeak` is the cost of keeping the
 * fee at its peak for an hour. To do so, an attacker must add an hour of backlog every hour, using the transaction type
 * that adds backlog most cheaply.
 */
async function queuePrices(): Promise<Curve> {
  const layer2 = new Layer2(await deployRollupFrom(await ethers.getSigners()));
  const { rollup, stranger } = layer2.fixture;
  const floor = localRollup(31_337n, ZeroAddress, undefined).l1QueueGasPrice;
  const peak = await rollup.PEAK_L1_QUEUE_GAS_PRICE();
  await rollup.setL1QueueGasPrice(floor);
  const hours: bigint[] = [];
  // Type 0 represents bytes that do not decode as a transaction.
  for (const type of [0, ...Object.values(TRANSACTIONS).map((definition) => definition.type)]) {
    await layer2.force(stranger, Uint8Array.of(type));
    const micros = (await rollup.queueUntil()) - (await layer2.now()) * MICROS;
    hours.push((((await rollup.forcePrice(Uint8Array.of(type))) / floor) * peak * HOUR * MICROS) / micros);
  }
  const withdrawal = await rollup.forcePrice(Uint8Array.of(TRANSACTIONS.Withdraw.type));
  const bnb = (wei: bigint): number => Number(formatEther(wei));
  return {
    withdrawalAtFloor: bnb(withdrawal),
    withdrawalAtPeak: bnb((withdrawal / floor) * peak),
    hourAtPeak: Math.floor(Math.min(...hours.map(bnb))),
  };
}

/**
 * Builds segments of transfers with realistic calldata: random leaf indexes up to one million, random amounts, and
 * random bytes as signatures.
 */
function segmentsOf(transactions: number, random: Random): PostedSegment[] {
  const leaf = () => 1 + random.below(LEAVES);
  return Array.from({ length: Math.ceil(transactions / PER_SEGMENT) }, (_, i) => {
    const count = Math.min(PER_SEGMENT, transactions - i * PER_SEGMENT);
    const parts = Array.from({ length: count }, () => {
      const amount = BigInt(1 + random.below(2 ** 31)) * 10n ** 9n;
      return [encodeTransaction({ kind: "Transfer", from: leaf(), to: leaf(), amount }), random.bytes(64)];
    });
    return { body: Uint8Array.from([0, ...parts.flat().flatMap((part) => [...part])]), claimed: random.bytes(32) };
  });
}

async function calldataPerTx(): Promise<Curve> {
  const perTx: Record<string, number> = {};
  const random = new Random(1);
  const layer2 = new Layer2(await deployRollup());
  for (const count of [16, 256, 1_024]) perTx[count] = await postCalldata(layer2, segmentsOf(count, random), count);
  return perTx;
}

async function postCalldata(layer2: Layer2, segments: readonly PostedSegment[], count: number): Promise<number> {
  const { rollup, sequencer } = layer2.fixture;
  const head = await rollup.head();
  const on = { parent: await rollup.batchHashOf(head.number), parentBlock: head.blockNumber };
  const claim = await claimOn(layer2, { ...on, state: claimedState(layer2) });
  const sent = await rollup.connect(sequencer).postBatch(claim, encodeSegments(segments), { gasLimit: GAS_LIMIT });
  return Number((await mined(sent)).gasUsed) / count;
}

const claimedState = ({ latest }: Layer2) => ({
  ...latest.batch.state,
  root: hexlify(randomBytes(32)),
  nextLeaf: LEAVES + 1,
  work: 0xff_ff_ff_ffn,
});

interface World {
  readonly ledger: Ledger;
  /** Leaf index of each player's balance. */
  readonly balances: readonly number[];
}

/**
 * Creates half a million accounts with one balance each. The players own accounts that are far apart in the Merkle
 * tree.
 */
async function millionLeaves(): Promise<World> {
  const ledger = new Ledger(await createLedgerCrypto());
  const step = LEAVES / 2 / PER_SEGMENT;
  const random = new Random(2);
  const balances: number[] = [];
  for (let number = 0; number < LEAVES / 2; number++) {
    const mine = number % step === 1_234;
    const owner = mine ? player(balances.length).address : random.bytes(20);
    const account = ledger.append({ kind: "Account", owner, nonce: BigInt(random.below(1_000)), keys: [] });
    const balance = ledger.append({
      kind: "Balance",
      account,
      asset: 0,
      amount: 10n ** 20n + BigInt(random.below(2 ** 31)),
    });
    if (mine) balances.push(balance);
    if (number % 10_000 === 0) ledger.commit(0n);
  }
  ledger.commit(0n);
  return { ledger, balances };
}

/**
 * Builds a batch whose segment `AT` contains the given number of transfers and claims an incorrect state. All other
 * segments are empty.
 */
async function invalidDraft(layer2: Layer2, balances: readonly number[], transfers: number): Promise<Draft> {
  const random = new Random(transfers);
  const parts = balances.slice(0, transfers).map((from, number) => {
    const account = layer2.ledger.leaf(from);
    if (account?.kind !== "Balance") {
      throw new Error(`cannot build the invalid batch, because leaf ${from} is not a Balance leaf`);
    }
    const holder = layer2.ledger.leaf(account.account);
    if (holder?.kind !== "Account") {
      throw new Error(`cannot build the invalid batch, because leaf ${account.account} is not an Account leaf`);
    }
    const transaction: TransactionOf<"Transfer"> = {
      kind: "Transfer",
      from,
      to: 2 * (1 + random.below(LEAVES / 2 - 1)),
      amount: BigInt(1 + random.below(2 ** 31)) * 10n ** 9n,
    };
    return [encodeTransaction(transaction), layer2.sign(player(number).key, transaction, holder.nonce)];
  });
  layer2.ledger.discard();
  const body = Uint8Array.from([0, ...parts.flat().flatMap((part) => [...part])]);
  const idle = (count: number) => Array.from({ length: count }, () => Uint8Array.of(0));
  const draft = await layer2.draft([...idle(AT), body, ...idle(SEGMENTS - AT - 1)]);
  if (draft.segments[AT]!.results.some((result) => result !== 0)) throw new Error("a transfer was refused");
  return Layer2.lie(draft, AT);
}

/** Posts a batch that claims a state with one million leaves. Layer 1 accepts the claim without verifying it. */
async function claimLedger(layer2: Layer2): Promise<void> {
  const { body, claimed, ...rest } = (await layer2.draft([Uint8Array.of(0)])).segments[0]!;
  const state = layer2.ledger.state();
  await layer2.post({
    segments: [{ body, claimed, ...rest }],
    state,
    time: await layer2.now(),
    queueTime: await layer2.now(),
  });
}

async function calldataProofs({ ledger, balances }: World): Promise<Curve> {
  const gas: Record<string, number> = {};
  const layer2 = new Layer2(await deployRollup(), ledger);
  await claimLedger(layer2);
  for (const count of [1, 8, 16]) {
    const posted = await layer2.post(await invalidDraft(layer2, balances, count));
    gas[count] = await prove(layer2, posted, AT, layer2.proofOf(posted, AT, await layer2.fixture.prover.getAddress()));
  }
  return gas;
}

async function prove(
  layer2: Layer2,
  posted: PostedBatch,
  at: number,
  proof: ReturnType<Layer2["proofOf"]>,
): Promise<number> {
  const { rollup, prover, sequencer } = layer2.fixture;
  await commit(layer2.fixture, posted, at, proof.witness);
  const sent = await rollup.connect(prover).proveFraud(proof, { gasLimit: 16_700_000 });
  const { gasUsed } = await mined(sent);
  layer2.forgetFrom(posted);
  await mined(rollup.connect(sequencer).payBond({ value: PARAMS.bond }));
  return Number(gasUsed);
}

/**
 * Measures the most expensive fraud proof: seven moves that each use all the gas allowed for a rules call, over a full
 * Merkle tree, in a batch of 64 segments.
 */
async function heaviestProof(): Promise<number> {
  await time.increaseTo(TIME - DAY);
  const fixture: RollupFixture = await deployRollup();
  for (const { address, code } of Object.values(HEAVY_RULES)) await setCode(hexlify(address), code);
  const heavy = heaviestSegment(1, fixture.domain);
  const layer2 = new Layer2(fixture);
  const idle = await layer2.draft(Array.from({ length: SEGMENTS }, () => Uint8Array.of(0)));
  const segments = idle.segments.map((segment, i): DraftSegment => {
    if (i === AT - 1) return { ...segment, claimed: stateHash(crypto, heavy.before) };
    if (i !== AT) return segment;
    const { indices, leaves, siblings } = heavy.witness;
    const witness = { leaves: indices.map((index, leaf) => ({ index, bytes: leaves[leaf]! })), siblings };
    return { ...segment, body: heavy.body, before: heavy.before, after: heavy.after, witness };
  });
  await time.setNextBlockTimestamp(TIME);
  const posted = await layer2.post({ ...idle, segments, time: TIME, queueTime: TIME });
  return prove(layer2, posted, AT, layer2.proofOf(posted, AT, await fixture.prover.getAddress()));
}

interface BlobGas {
  readonly perTx: Curve;
  readonly proofs: Curve;
}

/** Measures posting with blobs on anvil, because Hardhat's network has none. */
async function blobGas(kzg: BlobKzg, { ledger, balances }: World): Promise<BlobGas> {
  // Mine on a timer, because without new blocks, ethers can wait forever for a receipt that it just missed.
  const node = await startAnvil({ chainId: 31_337, blockTime: 0.2 });
  const provider = providerAt(node.url);
  try {
    const layer2 = new Layer2(await deployRollupFrom(accountsOn(provider, 5)), ledger);
    await claimLedger(layer2);
    const proofs: Record<string, number> = {};
    for (const count of [1, 8, 16]) {
      const draft = await invalidDraft(layer2, balances, count);
      const posted = await layer2.postBlobs(draft, layer2.fixture.sequencer, kzg);
      const { before, shown, versionedHashes } = openBlobSegment(kzg, posted.blobs, AT);
      const slot = ({ commitment, values, proofs: each }: typeof shown) => [commitment, values, each];
      const opening = AbiCoder.defaultAbiCoder().encode(
        [BLOB_OPENING_TYPE],
        [[versionedHashes, slot(before), slot(shown)]],
      );
      const proof = { ...layer2.proofOf(posted, AT, await layer2.fixture.prover.getAddress()), opening };
      proofs[count] = await prove(layer2, posted, AT, proof);
    }

    const perTx: Record<string, number> = {};
    const random = new Random(3);
    const { rollup } = layer2.fixture;
    for (const [key, count] of [
      ["16", 16],
      ["256", 256],
      ["1024", 1_024],
      ["six", 6 * SEGMENTS * PER_SEGMENT],
    ] as const) {
      const segments = segmentsOf(count, random);
      const head = await rollup.head();
      const on = { parent: await rollup.batchHashOf(head.number), parentBlock: head.blockNumber };
      const claim = await claimOn(layer2, { ...on, state: claimedState(layer2) });
      const sent = await rollup.connect(layer2.fixture.sequencer).postBlobs(claim, segments.length, {
        type: 3,
        blobs: [...encodeBlobs(segments)],
        kzg,
        maxFeePerBlobGas: 10n ** 9n,
        gasLimit: 300_000,
      });
      perTx[key] = Number((await mined(sent)).gasUsed) / count;
    }
    return { perTx, proofs };
  } finally {
    provider.destroy();
    await node.stop();
  }
}
