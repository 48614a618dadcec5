import { ethers } from "hardhat";
import {
  getAddress,
  getBytes,
  hexlify,
  type AddressLike,
  type BytesLike,
  type ContractTransactionResponse,
  type Signer,
  type SigningKey,
} from "ethers";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { encodeLeaf, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { rootOf } from "../../../protocol/layer2/ledger/tree";
import { encodeTransaction, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import { mined } from "../../../sdk/chain/mined";
import type { GameAssets, Marketplace, RollupVault } from "../../../typechain-types";
import type { ItemParamsStruct } from "../../../typechain-types/contracts/game/GameAssets";
import { deploy } from "../contracts/crosschain";
import { DEED, deployGames, GAME_CREDITOR_ROLE, type GamesFixture } from "../contracts/gamesFixture";
import { crypto, player } from "./ledger";
import { HOME, actors, paramsOf } from "../contracts/qsc";
import {
  Layer2,
  PARAMS,
  bodyOf,
  commit,
  deployRollupFrom,
  launched,
  type BatchStruct,
  type PostedBatch,
  type RollupFixture,
} from "./rollup";

export const BNB_ASSET = 0;
/** Asset that replaces COS: the fixture's gold, which can misbehave. */
export const GOLD_ASSET = 1;
export const SILVER_ASSET = 2;
/** Game of scripted rules, with a rake of 5 %. */
export const GAME = 1n;
export const REPAYMENT_BPS = 500n;
const MARKET_FEE_BPS = 250n;
/** The highest deposit cap, which the fixtures give to every asset. */
export const MAX_CAP = 2n ** 128n - 1n;
export const REPAID = "0x5000000000000000000000000000000000000005";

export interface VaultFixture extends RollupFixture {
  readonly games: GamesFixture;
  readonly assets: GameAssets;
  readonly marketplace: Marketplace;
  readonly bank: RollupVault;
  /** Has BNB, gold, silver, swords and heroes, all approved. */
  readonly payer: Signer;
  readonly sword: bigint;
  /** A unique item: the payer has serials 1 to 3. */
  readonly hero: bigint;
  readonly medal: bigint;
  /** Price of an entry in wei. */
  readonly price: bigint;
}

export const MANY = 1n << 100n;

const params: ItemParamsStruct = {
  kind: 1,
  unique: false,
  bound: false,
  cap: (1n << 128n) - 1n,
  royaltyReceiver: ethers.ZeroAddress,
  royaltyBps: 0,
  uri: "ipfs://item",
};

/** A vault over a real rollup that has its empty first batch, with the games' contracts. */
export async function deployVault(): Promise<VaultFixture> {
  const games = await deployGames();
  const { manager, registry, revenue, gold, silver, developer } = games;
  const assets = await deploy<GameAssets>("GameAssets", [await registry.getAddress()]);
  const marketplace = await deploy<Marketplace>("Marketplace", [manager, assets, revenue, MARKET_FEE_BPS]);
  let bank: RollupVault | undefined;
  const accounts = await ethers.getSigners();
  const fixture = await deployRollupFrom(accounts, PARAMS, async (rollup) => {
    const start = {
      rollup,
      assets,
      revenue,
      marketplace,
      cos: gold,
      bnbCap: MAX_CAP,
      cosCap: MAX_CAP,
      repaid: REPAID,
      repaymentBps: REPAYMENT_BPS,
    };
    bank = await deploy<RollupVault>("RollupVault", [await manager.getAddress(), start]);
    return bank;
  });
  if (bank === undefined) throw new Error("no vault was deployed");
  await manager.grantRole(GAME_CREDITOR_ROLE, bank, 0);
  await bank.listAsset(silver, MAX_CAP);
  const payer = accounts[5]!;
  const ids: bigint[] = [];
  for (const change of [{}, { unique: true }, { bound: true }]) {
    const item = { ...params, ...change };
    ids.push(await assets.connect(developer).defineItem.staticCall(GAME, item));
    await assets.connect(developer).defineItem(GAME, item);
  }
  const [sword, hero, medal] = ids as [bigint, bigint, bigint];
  await assets.connect(developer).mint(payer, sword, 1n << 65n);
  await assets.connect(developer).mint(payer, hero, 3);
  await assets.connect(developer).mint(payer, medal, 1);
  await assets.connect(payer).setApprovalForAll(bank, true);
  for (const token of [gold, silver]) await token.connect(payer).approve(bank, ethers.MaxUint256);
  const price = await fixture.rollup.depositPrice();
  return { ...(await launched(fixture)), games, assets, marketplace, bank, payer, sword, hero, medal, price };
}

/** Argument of `claimExit` and similar functions. */
export interface LeafProofStruct {
  readonly index: number;
  readonly leaf: string;
  readonly siblings: string[];
}

/** Root computed from a leaf's path. */
export function rootOfPath({ index, leaf, siblings }: LeafProofStruct): string {
  const hash = crypto.keccak256(getBytes(leaf));
  const path = siblings.map((sibling) => getBytes(sibling));
  return hexlify(rootOf(crypto.keccak256, [index], [hash], path) as Uint8Array);
}

/** Answers of the scripted rules for well-behaved states. */
export function scriptedResult(call: RulesCall): RulesResult {
  if (call.call === "start") return { state: call.setup };
  if (call.call === "play") return { state: call.move };
  if (call.call === "expire") return { state: call.state };
  const shareBps = Array.from({ length: call.players }, (_, i) =>
    BigInt(((call.state[2 + 2 * i] ?? 0) << 8) | (call.state[3 + 2 * i] ?? 0)),
  );
  const over = call.state[0] === DEED.finish;
  const whole = shareBps.reduce((sum, share) => sum + share, 0n) === 10_000n;
  return over && !whole ? undefined : { over, shareBps };
}

const addressOf = async (to: AddressLike | Uint8Array): Promise<string> =>
  to instanceof Uint8Array ? hexlify(to) : ethers.resolveAddress(to, ethers.provider);

/** `loadFixture`, which also resets layer 2. */
export async function load<Fixture extends { readonly bankOf: Bank }>(
  deployer: () => Promise<Fixture>,
): Promise<Fixture> {
  const fixture = await loadFixture(deployer);
  fixture.bankOf.rewind();
  return fixture;
}

/** A contract that makes any given call. */
export interface Acting {
  execute(
    to: AddressLike,
    data: BytesLike,
    overrides: { readonly value: bigint },
  ): Promise<ContractTransactionResponse>;
}

/** Operations of players on both layers. */
export class Bank {
  readonly layer2: Layer2;

  constructor(readonly fixture: VaultFixture) {
    this.layer2 = new Layer2(fixture);
  }

  private mark: { readonly batches: number; readonly entries: number } | undefined;

  /** Returns to the state at the first call, in which the fixture was loaded. */
  rewind(): void {
    const { batches, entries } = this.layer2;
    this.mark ??= { batches: batches.length, entries: entries.length };
    const gone = batches[this.mark.batches];
    if (gone !== undefined) this.layer2.forgetFrom(gone);
    entries.length = this.mark.entries;
  }

  get ledger() {
    return this.layer2.ledger;
  }

  async deposit(asset: number, amount: bigint, to: AddressLike | Uint8Array, balance = 0): Promise<bigint> {
    const { bank, payer, price } = this.fixture;
    const value = asset === BNB_ASSET ? price + amount : price;
    return this.entryOf(bank.connect(payer).deposit(asset, amount, await addressOf(to), balance, { value }));
  }

  async depositItems(id: bigint, amount: bigint, to: AddressLike | Uint8Array, account = 0): Promise<bigint> {
    const { bank, payer, price } = this.fixture;
    return this.entryOf(bank.connect(payer).depositItems(id, amount, await addressOf(to), account, { value: price }));
  }

  async depositAllowance(id: bigint, amount: bigint, to: AddressLike | Uint8Array, account = 0): Promise<bigint> {
    const { bank, payer, price } = this.fixture;
    return this.entryOf(
      bank.connect(payer).depositAllowance(id, amount, await addressOf(to), account, { value: price }),
    );
  }

  async listGame(asset: number): Promise<bigint> {
    const { bank, payer, price } = this.fixture;
    return this.entryOf(bank.connect(payer).listGame(GAME, asset, { value: price }));
  }

  async listItem(id: bigint, asset: number, market = 0): Promise<bigint> {
    const { bank, payer, price } = this.fixture;
    return this.entryOf(bank.connect(payer).listItem(id, asset, market, { value: price }));
  }

  /** A forced transaction of a contract, which cannot sign. */
  async force(sender: Acting, transaction: Transaction): Promise<bigint> {
    const { rollup } = this.fixture;
    const bytes = encodeTransaction(transaction);
    const value = await rollup.forcePrice(bytes);
    return this.entryOf(sender.execute(rollup, rollup.interface.encodeFunctionData("force", [bytes]), { value }));
  }

  /** Records the entry that a transaction has queued. */
  async entryOf(sent: Promise<ContractTransactionResponse>): Promise<bigint> {
    return this.layer2.recordEntry(await mined(sent));
  }

  /** Consumes all waiting entries, executes these transactions, and posts everything as one batch. */
  async post(...transactions: readonly (readonly [SigningKey, Transaction, bigint])[]): Promise<PostedBatch> {
    return this.layer2.run([this.body(...transactions)], { callRules: scriptedResult });
  }

  body(...transactions: readonly (readonly [SigningKey, Transaction, bigint])[]): Uint8Array {
    return bodyOf(this.layer2, this.layer2.entries.length - Number(this.ledger.queue), ...transactions);
  }

  /** Current content of a leaf, with its path. */
  proof(index: number): LeafProofStruct {
    const leaf = this.ledger.leaf(index) as Leaf;
    this.ledger.discard();
    return { index, leaf: hexlify(encodeLeaf(leaf)), siblings: this.ledger.prove(index).map((hash) => hexlify(hash)) };
  }

  /** Waits until every posted batch is final. */
  async finalize(): Promise<void> {
    await time.increase(PARAMS.challengeSeconds);
  }

  /** Pauses posting until anyone can freeze the rollup, and freezes it at the latest batch. */
  async freeze(): Promise<BatchStruct> {
    await time.increase(PARAMS.challengeSeconds + PARAMS.openSeconds);
    const { batch } = this.layer2.latest;
    await this.fixture.rollup.freeze(batch, batch);
    return batch;
  }

  /** Posts a false batch, and has it rolled back. */
  async lieAndProve(body = this.body()): Promise<PostedBatch> {
    const { rollup, sequencer, prover } = this.fixture;
    const draft = await this.layer2.draft([body], { callRules: scriptedResult });
    const posted = await this.layer2.post(Layer2.lie(draft, 0));
    await commit(this.fixture, posted, 0);
    await rollup.proveFraud(this.layer2.proofOf(posted, 0, await prover.getAddress()));
    this.layer2.forgetFrom(posted);
    await rollup.connect(sequencer).payBond({ value: PARAMS.bond });
    return posted;
  }
}

/** A listed QSC, whose whole supply its actor alice holds. */
export async function listQSC(bank: RollupVault) {
  const of = await actors();
  const gateway = await ethers.deployContract("GatewayMock", [HOME], of.admin);
  const qsc = await ethers.deployContract("QSC", [paramsOf(of), gateway], of.admin);
  await bank.listAsset(qsc, MAX_CAP);
  await qsc.connect(of.alice).approve(bank, ethers.MaxUint256);
  return { ...of, qsc };
}

/** The key and the address of a player. */
export const somebody = (number: number): { key: SigningKey; address: string } => {
  const { key, address } = player(number);
  return { key, address: getAddress(hexlify(address)) };
};

/** A withdrawal, by default to player 0, without a fee and without a time in which it can be filled. */
export function withdraw(
  from: number,
  amount: bigint,
  receiver = player(0).address,
  fee = 0n,
  fillDeadline = 0n,
): Transaction {
  return { kind: "Withdraw", from, amount, receiver, fee, fillDeadline };
}

export const bytesOf = (data: BytesLike): Uint8Array => getBytes(data);
