import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import {
  AbiCoder,
  TypedDataEncoder,
  getBytes,
  hexlify,
  id,
  type AddressLike,
  type BlobLike,
  type Signer,
  type SigningKey,
  type Wallet,
} from "ethers";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import {
  stateHash,
  encodeSegments,
  segmentHash,
  type PostedSegment,
  type StateHeader,
} from "../../../protocol/layer2/batch";
import { encodeBlobs } from "../../../protocol/layer2/batches/blobs";
import {
  decodeL1QueueEntry,
  encodeL1QueueEntry,
  type L1QueueEntry,
  type ForcedEntry,
} from "../../../protocol/layer2/transactions/l1QueueEntries";
import { Ledger, type Undo, type Witness } from "../../../protocol/layer2/ledger/ledger";
import type { Result } from "../../../protocol/layer2/transition/result";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { executeSegment, type SegmentResult } from "../../../protocol/layer2/batches/segment";
import { TRANSACTIONS, TransactionDigests, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import type { BlobKzg } from "../../../relayer/layer2/kzg/kzg";
import { mined } from "../../../sdk/chain/mined";
import type {
  AccessManager,
  BlobSegments,
  CalldataSegments,
  Gateway,
  OperatorMock,
  Rollup,
  RollupVerifier,
  SessionExecutor,
} from "../../../typechain-types";
import { deploy, deployGatewayFrom } from "../contracts/crosschain";
import { crypto, leafContextIn, player, segmentOf, signerAccountIn, type Seen } from "./ledger";
import { NO_HALT, type Halt } from "../../../protocol/layer2/transition/gameClock";
import { WORK_RATES } from "../../../protocol/layer2/batches/batchRateLimiter";
import { FORBIDDEN, type WrittenLeaf } from "../../../protocol/layer2/work";
import { signCompact } from "../signCompact";

export const HOUR = 3_600n;
export const DAY = 86_400n;
export const PARAMS = { bond: 10n ** 18n, challengeSeconds: 7n * DAY, openSeconds: DAY, rates: WORK_RATES };
/** Price of entries, in wei per unit of the meter. */
export const L1_QUEUE_GAS_PRICE = 1_000n;

/** The words of `Batch`, as ethers takes them. */
export interface BatchStruct {
  readonly number: bigint;
  readonly parent: string;
  readonly state: StateStruct;
  readonly time: bigint;
  readonly queueTime: bigint;
  readonly postedAt: bigint;
  readonly blockNumber: bigint;
  readonly poster: string;
  readonly mode: number;
  readonly segments: number;
  readonly data: string;
}

export interface StateStruct {
  readonly root: string;
  readonly nextLeaf: number;
  readonly queue: bigint;
  readonly work: bigint;
}

const BATCH_TYPE =
  "tuple(uint64,bytes32,tuple(bytes32,uint32,uint64,uint64),uint64,uint64,uint64,uint64,address,uint8,uint32,bytes32)";

export function hashOf(batch: BatchStruct): string {
  const { root, nextLeaf, queue, work } = batch.state;
  const words = [
    batch.number,
    batch.parent,
    [root, nextLeaf, queue, work],
    batch.time,
    batch.queueTime,
    batch.postedAt,
  ];
  const rest = [batch.blockNumber, batch.poster, batch.mode, batch.segments, batch.data];
  return ethers.keccak256(AbiCoder.defaultAbiCoder().encode([BATCH_TYPE], [[...words, ...rest]]));
}

export const structOf = ({ root, nextLeaf, queue, work }: StateHeader): StateStruct => ({
  root: hexlify(root),
  nextLeaf,
  queue,
  work,
});

export function stateHashOf(state: StateStruct): string {
  return hexlify(stateHash(crypto, { ...state, root: getBytes(state.root) }));
}

export interface RollupFixture {
  readonly manager: AccessManager;
  readonly gateway: Gateway;
  /** Members of the gateway's epoch 1, ascending. */
  readonly wallets: readonly Wallet[];
  readonly verifier: RollupVerifier;
  readonly calldataSegments: CalldataSegments;
  readonly blobSegments: BlobSegments;
  readonly rollup: Rollup;
  /** Replaces the real vault, which queues deposits: it makes any given call. */
  readonly vault: OperatorMock;
  /** Holds all roles. */
  readonly admin: Signer;
  /** Admitted and bonded. */
  readonly sequencer: Signer;
  /** Bonded, but not a sequencer. */
  readonly other: Signer;
  readonly prover: Signer;
  readonly stranger: Signer;
  /** Batch number 0. */
  readonly beginning: BatchStruct;
  /** The empty batch number 1, if the fixture is `launched`. */
  readonly first?: PostedBatch;
  readonly digests: TransactionDigests;
  readonly domain: typeof DOMAIN & { readonly chainId: bigint; readonly verifyingContract: string };
}

const DOMAIN = { name: "COS GameNet", version: "1" } as const;
const ZERO = ethers.ZeroHash;
const EMPTY_STATE = { root: ZERO, nextLeaf: 1, queue: 0n, work: 0n };

export async function deployRollup(): Promise<RollupFixture> {
  return deployRollupFrom(await ethers.getSigners());
}

export async function deployVerifier(admin?: Signer): Promise<RollupVerifier> {
  return deploy<RollupVerifier>("RollupVerifier", [await deploy<SessionExecutor>("SessionExecutor", [], admin)], admin);
}

/** Posts the empty first batch of any rollup, so that it takes entries. Pays the admitted sequencer's bond if needed. */
export async function launch(contract: Rollup, sequencer: Signer): Promise<void> {
  const rollup = contract.connect(sequencer);
  if ((await rollup.posterOf(sequencer)).bond === 0n) {
    await mined(rollup.payBond({ value: await rollup.BOND() }));
  }
  const time = (await sequencer.provider!.getBlock("latest"))!.timestamp;
  const parent = await rollup.batchHashOf(0);
  const { blockNumber } = await rollup.head();
  const claim = { parent, parentBlock: blockNumber, state: EMPTY_STATE, time, queueTime: time };
  await mined(rollup.postBatch(claim, IDLE));
}

/** The default price under coverage is one wei, at which posting would have no cost to repay. */
const POSTING_FEES = { maxPriorityFeePerGas: 10n ** 9n, maxFeePerGas: 15n * 10n ** 8n };

/** Posts a fixture's empty first batch. Every `Layer2` of the result begins with it. */
export async function launched<Fixture extends RollupFixture>(fixture: Fixture): Promise<Fixture> {
  return { ...fixture, first: await new Layer2(fixture).run([segmentOf(0)]) };
}

/** A rollup with two players' deposits in batch 2: Alice's balance is leaf 2, Bob's is leaf 4. */
async function deployPlayed() {
  const fixture = await deployRollup();
  const layer2 = new Layer2(fixture);
  await layer2.deposit(0, 1_000n);
  await layer2.deposit(1, 1_000n);
  await layer2.run([bodyOf(layer2, 2)]);
  return { ...fixture, layer2 };
}

export type Played = Awaited<ReturnType<typeof deployPlayed>>;

/** Loads the fixture and copies layer 2, which the chain's snapshot does not include. */
export async function loadPlayed(): Promise<Played> {
  const fixture = await loadFixture(deployPlayed);
  return { ...fixture, layer2: await fixture.layer2.copy() };
}

/**
 * A rollup with its gateway, a vault, an admitted sequencer and another bonded account, on the chain of these accounts.
 * It has no batch yet: see `launched`, and `Layer2.launch`.
 * @param vaultFor Creates the vault; by default `vault` of the fixture, which makes any given call.
 */
export async function deployRollupFrom(
  accounts: readonly Signer[],
  params = PARAMS,
  vaultFor?: (rollup: Rollup) => Promise<AddressLike>,
  home?: Pick<RollupFixture, "manager" | "gateway" | "wallets">,
): Promise<RollupFixture> {
  const [admin, sequencer, other, prover, stranger] = accounts as [Signer, Signer, Signer, Signer, Signer];
  const provider = admin.provider!;
  const { manager, gateway, wallets } = home ?? (await deployGatewayFrom(admin, 4, true));
  const verifier = await deployVerifier(admin);
  const calldataSegments = await deploy<CalldataSegments>("CalldataSegments", [], admin);
  const blobSegments = await deploy<BlobSegments>("BlobSegments", [], admin);
  const vault = await deploy<OperatorMock>("OperatorMock", [], admin);
  const rollup = await deploy<Rollup>(
    "Rollup",
    [manager, gateway, verifier, calldataSegments, blobSegments, params],
    admin,
  );
  const { blockNumber } = await mined(rollup.deploymentTransaction()!);
  const time = BigInt((await provider.getBlock(blockNumber))!.timestamp);
  for (const transaction of [
    await rollup.setVault(vaultFor === undefined ? vault : await vaultFor(rollup)),
    await rollup.setL1QueueGasPrice(L1_QUEUE_GAS_PRICE),
    await rollup.setSequencer(sequencer, true),
    await rollup.connect(sequencer).payBond({ value: params.bond }),
    await rollup.connect(other).payBond({ value: params.bond }),
  ]) {
    await mined(transaction);
  }
  const domain = {
    ...DOMAIN,
    chainId: (await provider.getNetwork()).chainId,
    verifyingContract: await rollup.getAddress(),
  };
  const beginning = {
    number: 0n,
    parent: ZERO,
    state: EMPTY_STATE,
    time,
    queueTime: time,
    postedAt: time,
    blockNumber: BigInt(blockNumber),
    poster: ethers.ZeroAddress,
    mode: 0,
    segments: 0,
    data: ZERO,
  };
  const digests = new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(domain)));
  return {
    manager,
    gateway,
    wallets,
    verifier,
    calldataSegments,
    blobSegments,
    rollup,
    vault,
    admin,
    sequencer,
    other,
    prover,
    stranger,
    beginning,
    digests,
    domain,
  };
}

/** A drafted segment: its content, and the data for its proof. */
export interface DraftSegment extends PostedSegment {
  readonly before: StateHeader;
  readonly after: StateHeader;
  readonly witness: Witness;
  readonly undo: Undo;
  /** Entries that it consumes. */
  readonly entries: readonly Uint8Array[];
  readonly results: readonly Result[];
}

export interface Draft {
  readonly segments: readonly DraftSegment[];
  readonly state: StateHeader;
  readonly queueTime: bigint;
  readonly time: bigint;
}

export interface PostedBatch extends Draft {
  readonly batch: BatchStruct;
  readonly hash: string;
}

export interface DraftOptions {
  readonly time?: bigint;
  readonly queueTime?: bigint;
  readonly movesHalt?: Halt;
  readonly callRules?: (call: RulesCall) => RulesResult;
}

/** A state that differs from the true one. */
const falsified = (state: StateHeader): StateHeader => ({ ...state, root: crypto.keccak256(state.root) });

/** Layer 2 from its sequencer's view: a ledger, the queue, and the posted batches. */
export class Layer2 {
  /** The queue, as layer 1 created it. */
  readonly entries: Uint8Array[] = [];
  readonly batches: PostedBatch[] = [];

  constructor(
    readonly fixture: RollupFixture,
    readonly ledger = new Ledger(crypto),
  ) {
    if (fixture.first !== undefined) this.batches.push(fixture.first);
  }

  /** Posts an empty batch if the rollup has never had one. `enqueue` and `force` do so by themselves. */
  async launch(): Promise<void> {
    if (this.batches.length > 0) return;
    const { number, queueLength } = await this.fixture.rollup.head();
    if (number === 0n && queueLength === 0n) await this.run([segmentOf(0)]);
  }

  /** An independent copy, made by executing everything again. */
  async copy(): Promise<Layer2> {
    const copy = new Layer2(this.fixture);
    copy.entries.push(...this.entries);
    for (const posted of this.batches.slice(copy.batches.length)) {
      const { segments } = await copy.draft(
        posted.segments.map(({ body }) => body),
        posted,
      );
      copy.batches.push({ ...posted, segments });
    }
    return copy;
  }

  get latest(): { readonly batch: BatchStruct; readonly hash: string } {
    const { beginning } = this.fixture;
    return this.batches.at(-1) ?? { batch: beginning, hash: hashOf(beginning) };
  }

  async now(): Promise<bigint> {
    return BigInt((await this.fixture.admin.provider!.getBlock("latest"))!.timestamp);
  }

  /** @param seen Leaves as the signer sees them. */
  sign(key: SigningKey, transaction: Transaction, nonce: bigint, seen: Seen = this.ledger): Uint8Array {
    const leafContext = leafContextIn(seen, transaction);
    const signerAccount = signerAccountIn(seen, transaction, nonce);
    return getBytes(signCompact(key, this.fixture.digests.digest(transaction, leafContext, signerAccount)));
  }

  /** True if a transaction's leaves already exist. */
  isKnown(transaction: Transaction): boolean {
    return leafContextOf({ leaf: (index) => this.ledger.committedLeaf(index) }, transaction) !== undefined;
  }

  /** Leaves after a segment, according to rules that accept every move. */
  after(body: Uint8Array): Seen {
    const { ledger, latest } = this;
    const { time, queueTime } = latest.batch;
    const context = { time, queueTime, queueTo: ledger.queue + BigInt(body[0] ?? 0), movesHalt: NO_HALT };
    this.steps(body, { ...context, digests: this.fixture.digests, crypto }, () => ({ state: new Uint8Array() }));
    const leaves = new Map(Array.from({ length: ledger.nextLeaf }, (_, index) => [index, ledger.leaf(index)]));
    ledger.discard();
    return { committedLeaf: (index) => leaves.get(index) };
  }

  /** Queues an entry of the vault. */
  async enqueue(entry: Exclude<L1QueueEntry, ForcedEntry>): Promise<bigint> {
    await this.launch();
    const { rollup, vault } = this.fixture;
    const bytes = encodeL1QueueEntry(entry).subarray(8);
    const call = rollup.interface.encodeFunctionData("enqueue", [bytes]);
    const transaction = await vault.execute(rollup, call, { value: await rollup.depositPrice() });
    return this.recordEntry(await mined(transaction));
  }

  async deposit(number: number, amount: bigint, balance = 0): Promise<bigint> {
    const to = player(number).address;
    return this.enqueue({ kind: "Deposit", queuedAt: 0n, to, balance, asset: 0, amount });
  }

  async force(sender: Signer, bytes: Uint8Array): Promise<bigint> {
    await this.launch();
    const { rollup } = this.fixture;
    const transaction = await rollup.connect(sender).force(bytes, { value: await rollup.forcePrice(bytes) });
    return this.recordEntry(await mined(transaction));
  }

  /** Records the entry that a transaction has queued. */
  recordEntry(receipt: { readonly logs: readonly { topics: readonly string[]; data: string }[] }): bigint {
    const { rollup } = this.fixture;
    const logs = receipt.logs.map(({ topics, data }) => rollup.interface.parseLog({ topics: [...topics], data }));
    const queued = logs.find((log) => log?.name === "L1QueueEntryAdded");
    if (queued === undefined || queued === null) throw new Error("no entry was queued");
    this.entries.push(getBytes(queued.args[1] as string));
    return queued.args[0] as bigint;
  }

  /** Executes bodies over the ledger, and returns the resulting states. Entries that the bodies count are consumed. */
  async draft(bodies: readonly Uint8Array[], options: DraftOptions = {}): Promise<Draft> {
    const context = await this.contextOf(bodies, options);
    const segments = bodies.map((body) => this.execute(body, context, options.callRules));
    return { segments, state: this.ledger.state(), time: context.time, queueTime: context.queueTime };
  }

  /** Returns true if a batch of these bodies would end in a forbidden state. The ledger is left unchanged. */
  async isForbidden(bodies: readonly Uint8Array[], options: DraftOptions = {}): Promise<boolean> {
    const context = await this.contextOf(bodies, options);
    const { callRules = () => undefined } = options;
    let { queue } = this.ledger;
    for (const body of bodies) queue = this.steps(body, context, callRules, queue).queue;
    const { work } = this.ledger;
    this.ledger.discard();
    return work >= FORBIDDEN;
  }

  private async contextOf(bodies: readonly Uint8Array[], options: DraftOptions): Promise<BatchContext> {
    const time = options.time ?? (await this.now());
    const consumed = bodies.reduce((sum, body) => sum + (body[0] ?? 0), 0);
    const queueTo = this.ledger.queue + BigInt(consumed);
    const next = this.entries[Number(queueTo)];
    const queueTime =
      options.queueTime ?? (next === undefined ? time : (decodeL1QueueEntry(next) as L1QueueEntry).queuedAt - 1n);
    const { digests } = this.fixture;
    const movesHalt = options.movesHalt ?? NO_HALT;
    return { time, queueTime, queueTo, movesHalt, digests, crypto };
  }

  private execute(
    body: Uint8Array,
    context: BatchContext,
    callRules: (call: RulesCall) => RulesResult = () => undefined,
  ): DraftSegment {
    const { ledger } = this;
    const before = ledger.state();
    const { entries, transactions, queue } = this.steps(body, context, callRules);
    const witness = ledger.witness();
    const undo = ledger.commit(queue);
    const after = ledger.state();
    const read = this.entries.slice(Number(before.queue), Number(before.queue) + (body[0] ?? 0));
    const results = [...entries, ...transactions];
    return { body, claimed: after.hash, before, after, witness, undo, entries: read, results };
  }

  private steps(
    body: Uint8Array,
    context: BatchContext,
    callRules: (call: RulesCall) => RulesResult,
    queue = this.ledger.queue,
  ): SegmentResult {
    const entryAt = (number: bigint): L1QueueEntry =>
      decodeL1QueueEntry(this.entries[Number(number)] as Uint8Array) as L1QueueEntry;
    const steps = executeSegment(this.ledger, body, queue, entryAt, context);
    let step = steps.next();
    while (step.done !== true) step = steps.next(callRules(step.value));
    return step.value;
  }

  claimOf(draft: Draft) {
    const { batch, hash } = this.latest;
    const { time, queueTime } = draft;
    return { parent: hash, parentBlock: batch.blockNumber, state: structOf(draft.state), time, queueTime };
  }

  /** Posts a draft in calldata. */
  async post(draft: Draft, poster = this.fixture.sequencer): Promise<PostedBatch> {
    const transaction = await this.fixture.rollup
      .connect(poster)
      .postBatch(this.claimOf(draft), encodeSegments(draft.segments), POSTING_FEES);
    return this.recordBatch(draft, poster, (await mined(transaction)).blockNumber);
  }

  /** Posts a draft in blobs. The poster signs here, because its node only accepts raw transactions of type 3. */
  async postBlobs(
    draft: Draft,
    poster: Signer,
    kzg: BlobKzg,
    blobs = encodeBlobs(draft.segments),
  ): Promise<PostedBatch & { readonly blobs: readonly Uint8Array[]; readonly sidecars: readonly BlobLike[] }> {
    const sidecars = blobs.map((data) => {
      const commitment = kzg.blobToKzgCommitment(data);
      return { data, commitment, proof: kzg.computeBlobKzgProof(data, commitment) };
    });
    const transaction = await this.fixture.rollup
      .connect(poster)
      .postBlobs(this.claimOf(draft), draft.segments.length, blobTransaction(sidecars));
    const { blockNumber } = await mined(transaction);
    const hashes = sidecars.map(({ commitment }) => kzg.versionedHash(commitment));
    const data = ethers.keccak256(ethers.concat(hashes));
    return { ...(await this.recordBatch(draft, poster, blockNumber, data)), blobs, sidecars };
  }

  /** The leaves that the last segment of the latest batch has changed. */
  lastChanges(): readonly WrittenLeaf[] {
    const { undo } = this.batches.at(-1)!.segments.at(-1)!;
    return Array.from(undo.leaves, ([index, before]) => ({ index, before, after: this.ledger.bytes(index) }));
  }

  /** Executes and posts bodies. */
  async run(bodies: readonly Uint8Array[], options: DraftOptions = {}): Promise<PostedBatch> {
    return this.post(await this.draft(bodies, options));
  }

  async recordBatch(draft: Draft, poster: Signer, blockNumber: number, data?: string): Promise<PostedBatch> {
    const { batch: parent, hash } = this.latest;
    const block = (await this.fixture.admin.provider!.getBlock(blockNumber))!;
    const hashes = draft.segments.map((segment) => segmentHash(crypto, segment));
    const batch = {
      number: parent.number + 1n,
      parent: hash,
      state: structOf(draft.state),
      time: draft.time,
      queueTime: draft.queueTime,
      postedAt: BigInt(block.timestamp),
      blockNumber: BigInt(blockNumber),
      poster: await poster.getAddress(),
      mode: data === undefined ? 0 : 1,
      segments: draft.segments.length,
      data: data ?? ethers.keccak256(ethers.concat(hashes)),
    };
    const posted = { ...draft, batch, hash: hashOf(batch) };
    this.batches.push(posted);
    return posted;
  }

  /** The draft with a false claim after one of its segments; later segments continue as if it were true. */
  static lie(draft: Draft, at: number, change = falsified): Draft {
    const last = at + 1 === draft.segments.length;
    const segments = draft.segments.map((segment, i) => {
      if (i !== at) return segment;
      const after = change(segment.after);
      return { ...segment, claimed: stateHash(crypto, after) };
    });
    return { ...draft, segments, state: last ? change(draft.state) : draft.state };
  }

  /** The draft without the `FORBIDDEN` bit in its last claim, so that it can be posted. Its other claims stay true. */
  static conceal(draft: Draft): Draft {
    return Layer2.lie(draft, draft.segments.length - 1, (state) => ({ ...state, work: state.work & ~FORBIDDEN }));
  }

  /** Opening of a segment of a batch in calldata. */
  static openingOf({ segments }: Draft, at: number): string {
    const { body, claimed } = segments[at]!;
    const hashes = segments.map((segment) => segmentHash(crypto, segment));
    const before = at === 0 ? ZERO : ethers.keccak256(segments[at - 1]!.body);
    const coder = AbiCoder.defaultAbiCoder();
    return coder.encode(["tuple(bytes32[],bytes32,bytes,bytes32)"], [[hashes, before, body, claimed]]);
  }

  /** Fraud proof of a segment, whether it is false or not. */
  proofOf(posted: PostedBatch, at: number, prover: string, salt = SALT) {
    const { before } = posted.segments[at]!;
    const parent = this.batches[Number(posted.batch.number) - 2]?.batch ?? this.fixture.beginning;
    return {
      batch: posted.batch,
      parent,
      segment: BigInt(at),
      before: structOf(before),
      opening: Layer2.openingOf(posted, at),
      witness: witnessOf(posted, at),
      prover,
      salt,
    };
  }

  /** Removes this batch and all later ones: layer 1 has rolled them back. */
  forgetFrom(posted: PostedBatch): void {
    const gone = this.batches.splice(Number(posted.batch.number) - 1);
    for (const { segments } of gone.reverse()) for (const { undo } of [...segments].reverse()) this.ledger.revert(undo);
  }
}

/** A claim on the latest batch, with any state: layer 1 does not execute it. */
export async function claimOn(layer2: Layer2, change: Partial<ClaimStruct> = {}): Promise<ClaimStruct> {
  const { batch, hash } = layer2.latest;
  const time = change.time ?? (await layer2.now());
  const state = change.state ?? batch.state;
  const queueTime = await queueTimeOf(layer2.fixture, state.queue, time);
  return { parent: hash, parentBlock: batch.blockNumber, state, time, queueTime, ...change };
}

/** Valid `queueTime` of a batch with this clock that consumes the queue up to this position. */
async function queueTimeOf({ rollup }: RollupFixture, queue: bigint, clock: bigint): Promise<bigint> {
  const { queuedAt } = await rollup.l1QueueEntryOf(queue);
  return queuedAt === 0n || queuedAt > clock ? clock : queuedAt - 1n;
}

export interface ClaimStruct {
  readonly parent: string;
  readonly parentBlock: bigint;
  readonly state: StateStruct;
  readonly time: bigint;
  readonly queueTime: bigint;
}

/** One segment without effect, as calldata. */
export const IDLE = "0x000100";

/** Posts an idle segment at `clock`, with a claim that consumes a part of the queue: no node executes it. */
export async function postIdle(
  fixture: RollupFixture,
  on: { readonly batch: BatchStruct; readonly hash: string },
  clock: bigint,
  consumed: bigint,
): Promise<{ readonly batch: BatchStruct; readonly hash: string }> {
  const { rollup, sequencer } = fixture;
  const state = { ...on.batch.state, queue: on.batch.state.queue + consumed };
  const queueTime = await queueTimeOf(fixture, state.queue, clock);
  const claim = { parent: on.hash, parentBlock: on.batch.blockNumber, state, time: clock, queueTime };
  await time.setNextBlockTimestamp(clock);
  const { blockNumber } = await rollup.connect(sequencer).postBatch(claim, IDLE);
  const segment = ethers.keccak256(ethers.concat([stateHashOf(state), ethers.keccak256("0x00")]));
  const batch = {
    number: on.batch.number + 1n,
    parent: on.hash,
    state,
    time: clock,
    queueTime,
    postedAt: clock,
    blockNumber: BigInt(blockNumber!),
    poster: await sequencer.getAddress(),
    mode: 0,
    segments: 1,
    data: ethers.keccak256(segment),
  };
  return { batch, hash: hashOf(batch) };
}

export const SALT = id("salt");

type WitnessStruct = ReturnType<typeof witnessOf>;

function witnessOf(posted: PostedBatch, at: number) {
  const { witness, entries } = posted.segments[at]!;
  return {
    indices: witness.leaves.map(({ index }) => BigInt(index)),
    leaves: witness.leaves.map(({ bytes }) => hexlify(bytes)),
    siblings: witness.siblings.map((sibling) => hexlify(sibling)),
    entries: entries.map((entry) => hexlify(entry)),
  };
}

/** Returns the commitment to a fraud proof with the given witness. */
export function commitmentTo(batchHash: string, segment: number, witness: WitnessStruct, prover: string): string {
  const witnessType = "tuple(uint256[] indices, bytes[] leaves, bytes32[] siblings, bytes[] entries)";
  const types = ["bytes32", "uint256", witnessType, "address", "bytes32"];
  return ethers.keccak256(AbiCoder.defaultAbiCoder().encode(types, [batchHash, segment, witness, prover, SALT]));
}

/** Returns the commitment to the fraud proof that `Layer2.proofOf` makes. */
export const commitmentOf = (posted: PostedBatch, segment: number, prover: string): string =>
  commitmentTo(posted.hash, segment, witnessOf(posted, segment), prover);

/** Options of a transaction with blobs. */
export const blobTransaction = (sidecars: readonly BlobLike[]) => ({
  type: 3,
  blobs: [...sidecars],
  maxFeePerBlobGas: 10n ** 9n,
  // An estimate would not include the blobs.
  gasLimit: 3_000_000,
});

export async function commit(
  { rollup, prover }: RollupFixture,
  posted: PostedBatch,
  segment: number,
  witness = witnessOf(posted, segment),
): Promise<void> {
  const provider = prover.provider as typeof ethers.provider;
  const commitment = commitmentTo(posted.hash, segment, witness, await prover.getAddress());
  await mined(rollup.connect(prover).commitProof(commitment));
  await provider.send("evm_mine", []);
}

/**
 * A segment of entries and players' transactions, with the current nonces. Each signature covers the context of its
 * leaves, also if an earlier transaction or entry in the segment creates them.
 */
export function bodyOf(
  layer2: Layer2,
  entries: number,
  ...transactions: readonly (readonly [SigningKey, Transaction, bigint])[]
): Uint8Array {
  const signed: (readonly [Transaction, ...Uint8Array[]])[] = [];
  for (const [key, transaction, nonce] of transactions) {
    if (!TRANSACTIONS[transaction.kind].signed) signed.push([transaction]);
    else {
      const seen = layer2.isKnown(transaction) ? layer2.ledger : layer2.after(segmentOf(entries, ...signed));
      signed.push([transaction, layer2.sign(key, transaction, nonce, seen)]);
    }
  }
  return segmentOf(entries, ...signed);
}
