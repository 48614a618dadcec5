import { time, setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { Wallet, getAddress, hexlify, parseEther } from "ethers";
import { decodeL1QueueEntry, type L1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import {
  NO_ADDRESS,
  encodeLeaf,
  type Leaf,
  type LeafKind,
  type LeafOf,
} from "../../../../protocol/layer2/ledger/leaves";
import { RESULT } from "../../../../protocol/layer2/transition/result";
import { MAX_FILL_SECONDS } from "../../../../protocol/layer2/transition/transfers";
import { signingOf } from "../../../../protocol/layer2/transactions/signing";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { mined } from "../../../../sdk/chain/mined";
import type { OperatorMock } from "../../../../typechain-types";
import { deploy } from "../../../support/contracts/crosschain";
import { scripted } from "../../../support/contracts/gamesFixture";
import { NEVER, OPEN_TABLE } from "../../../support/layer2/ledger";
import { Random } from "../../../support/random";
import {
  Layer2,
  PARAMS,
  bodyOf,
  commit,
  type BatchStruct,
  type Draft,
  type DraftOptions,
  type PostedBatch,
} from "../../../support/layer2/rollup";
import {
  BNB_ASSET,
  Bank,
  GAME,
  GOLD_ASSET,
  MANY,
  REPAYMENT_BPS,
  SILVER_ASSET,
  bytesOf,
  deployVault,
  load,
  scriptedResult,
  somebody,
  type LeafProofStruct,
  type VaultFixture,
} from "../../../support/layer2/vault";
import { operationCount, scaled } from "../../../support/operationCount";

/** Tests invariants ROLLUP-1 and ROLLUP-7 of docs/specification/rollup-vault.md. */
const STEPS = operationCount(2_100);
const PLAYERS = 5;
const CONTRACTS = 2;
const ASSETS = [BNB_ASSET, GOLD_ASSET, SILVER_ASSET] as const;
const HOUR = 3_600;
const IN_SEGMENT = 10;
const OVERRIDES = { gasLimit: 5_000_000n };

async function deployed() {
  const fixture = await deployVault();
  const contracts: OperatorMock[] = [];
  for (let i = 0; i < CONTRACTS; i++) contracts.push(await deploy<OperatorMock>("OperatorMock"));
  return { ...fixture, bankOf: new Bank(fixture), contracts };
}

/** A posted leaf of an exit, with the batch that proves it. */
interface Exit {
  readonly batch: BatchStruct;
  readonly proof: LeafProofStruct;
  readonly leaf: LeafOf<"Exit"> | LeafOf<"ItemExit"> | LeafOf<"FeeExit"> | LeafOf<"MarketExit">;
}

const isFees = ({ kind }: Leaf): boolean => kind === "FeeExit" || kind === "MarketExit";

/** Returns true if a claim of the leaf credits SILVER to the game's revenue. */
function creditsSilver(leaf: Exit["leaf"]): boolean {
  if (leaf.kind === "FeeExit") return leaf.asset === SILVER_ASSET && leaf.amount > 0n;
  return leaf.kind === "MarketExit" && leaf.asset === SILVER_ASSET && leaf.fees > 0n;
}

/** A leaf with its index. */
interface Placed<Kind extends LeafKind = LeafKind> {
  readonly index: number;
  readonly leaf: LeafOf<Kind>;
}

/** Sums by asset and by item. */
class Sums {
  private readonly sums = new Map<string, bigint>();

  static readonly asset = (asset: number): string => `asset ${asset}`;
  static readonly item = (id: bigint): string => `item ${id}`;

  add(key: string, amount: bigint): void {
    this.sums.set(key, this.of(key) + amount);
  }

  of(key: string): bigint {
    return this.sums.get(key) ?? 0n;
  }
}

type Signed = Parameters<typeof bodyOf>[2];

/** Runs operations against the vault and a model of its debts. */
class Run {
  readonly counts = new Map<string, number>();
  private readonly players = Array.from({ length: PLAYERS }, (_, number) => somebody(number));
  private readonly byAddress = new Map(this.players.map((player) => [player.address.toLowerCase(), player]));
  /** Failed payments that wait for their owners. */
  private readonly owed = new Map<string, { readonly owner: string; readonly key: string; amount: bigint }>();
  private readonly exits: Exit[] = [];
  private readonly claimed = new Set<number>();
  /** Payers of advances, by the exit's bytes. */
  private readonly filled = new Map<string, string>();
  /** All shares of fees that were kept for posting. */
  private reserved = 0n;
  private readonly refunded = new Set<number>();
  /** Items burned on layer 2, for each canonical batch. */
  private burned: Sums[] = [];
  /** Balances, items, allowances, stakes, fees and exits of the canonical state. */
  private state = new Sums();
  operations = 0;
  private now = 0;
  private silverMoves = true;

  constructor(
    private readonly fixture: VaultFixture & { readonly bankOf: Bank; readonly contracts: readonly OperatorMock[] },
    private readonly random: Random,
    private readonly items: readonly bigint[],
  ) {}

  private get bankOf(): Bank {
    return this.fixture.bankOf;
  }

  private get layer2(): Layer2 {
    return this.bankOf.layer2;
  }

  async start(): Promise<void> {
    this.now = await time.latest();
    for (const asset of ASSETS) await this.bankOf.listGame(asset);
    for (const id of this.items) {
      for (const asset of ASSETS) await this.bankOf.listItem(id, asset);
    }
    for (const { address } of this.players) {
      for (const asset of ASSETS) await this.bankOf.deposit(asset, 5_000n, address);
    }
    await this.postBatch();
  }

  async step(): Promise<void> {
    const jump = this.random.below(30) === 0 ? 60 * HOUR : this.random.below(3 * HOUR);
    this.now += 1 + jump;
    await time.setNextBlockTimestamp(this.now);
    const kind = this.random.below(100);
    if (kind < 34) await this.deposit();
    else if (kind < 62) await this.postBatch();
    else if (kind < 78) await this.claim();
    else if (kind < 84) await this.fill();
    else if (kind < 88) await this.attack();
    else if (kind < 91) await this.lie();
    else if (kind < 96) await this.withdrawOwed();
    else await this.moods();
    this.now = await time.latest();
    await this.check();
  }

  private count(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
  }

  /** ROLLUP-1, as an equality. */
  async check(): Promise<void> {
    this.operations += 1;
    const { bank, games, assets } = this.fixture;
    const waiting = this.waiting();
    const { reserve, repaid } = await bank.postingRepayment();
    const { postingGwei } = await this.fixture.rollup.rateLimitState();
    expect(reserve + repaid).to.equal(this.reserved);
    expect(repaid).to.be.at.most(postingGwei * 10n ** 9n);
    waiting.add(Sums.asset(BNB_ASSET), reserve);
    const balances = await Promise.all([
      ethers.provider.getBalance(bank),
      games.gold.balanceOf(bank),
      games.silver.balanceOf(bank),
    ]);
    for (const asset of ASSETS) this.compare(Sums.asset(asset), balances[asset]!, waiting);
    const held = await Promise.all(this.items.map((id) => assets.balanceOf(bank, id)));
    this.items.forEach((id, i) => this.compare(Sums.item(id), held[i]!, waiting));
  }

  private compare(key: string, held: bigint, waiting: Sums): void {
    let due = this.state.of(key) + waiting.of(key);
    for (const owed of this.owed.values()) if (owed.key === key) due += owed.amount;
    for (const burned of this.burned) due += burned.of(key);
    expect(held, `ROLLUP-1, ${key}`).to.equal(due);
  }

  /** Entries that the canonical state has not consumed. */
  private waiting(): Sums {
    const sums = new Sums();
    const from = Number(this.bankOf.ledger.queue);
    this.layer2.entries.slice(from).forEach((bytes, i) => {
      if (this.refunded.has(from + i)) return;
      const entry = decodeL1QueueEntry(bytes) as L1QueueEntry;
      if (entry.kind === "Deposit") sums.add(Sums.asset(entry.asset), entry.amount);
      if (entry.kind === "ItemDeposit" || entry.kind === "Allow") sums.add(Sums.item(entry.id), entry.amount);
    });
    return sums;
  }

  private leaves(): readonly Placed[] {
    const { ledger } = this.bankOf;
    const found = Array.from({ length: ledger.nextLeaf - 1 }, (_, i) => ({ index: i + 1, leaf: ledger.leaf(i + 1) }));
    ledger.discard();
    return found.filter((each): each is Placed => each.leaf !== undefined);
  }

  /** Recomputes the debts of the canonical state. */
  private recount(): void {
    this.state = new Sums();
    for (const { index, leaf } of this.leaves()) if (!this.claimed.has(index)) this.owe(leaf, 1n);
  }

  /** Adds the value of a leaf to the debts. */
  private owe(leaf: Leaf, times: bigint): void {
    const { ledger } = this.bankOf;
    if (leaf.kind === "Balance" || leaf.kind === "Exit" || leaf.kind === "FeeExit") {
      this.state.add(Sums.asset(leaf.asset), times * leaf.amount);
    } else if (leaf.kind === "Item" || leaf.kind === "Allowance" || leaf.kind === "ItemExit") {
      this.state.add(Sums.item(leaf.id), times * leaf.amount);
    } else if (leaf.kind === "Game") {
      this.state.add(Sums.asset(leaf.asset), times * leaf.fees);
    } else if (leaf.kind === "Market" || leaf.kind === "MarketExit") {
      this.state.add(Sums.asset(leaf.asset), times * (leaf.royalties + leaf.fees));
    } else if (leaf.kind === "Session") {
      const { asset } = ledger.leaf(leaf.game) as LeafOf<"Game">;
      ledger.discard();
      this.state.add(Sums.asset(asset), times * leaf.stake * BigInt(leaf.joined));
    }
  }

  private async deposit(): Promise<void> {
    const { random, fixture } = this;
    const contract = random.below(6) === 0 ? random.pick(fixture.contracts) : undefined;
    const to = contract === undefined ? random.pick(this.players).address : await contract.getAddress();
    const target = random.below(3) === 0 ? 0 : 1 + random.below(this.bankOf.ledger.nextLeaf);
    const kind = random.below(8);
    if (kind === 0) await this.bankOf.depositItems(random.pick(this.items), BigInt(1 + random.below(50)), to, target);
    else if (kind === 1) {
      await this.bankOf.depositAllowance(random.pick(this.items), BigInt(1 + random.below(50)), to, target);
    } else {
      const asset = random.pick(ASSETS);
      const sent = this.bankOf.deposit(asset, BigInt(1 + random.below(3_000)), to, target);
      if (asset !== SILVER_ASSET || this.silverMoves) await sent;
      else await expect(sent).to.be.revertedWithCustomError(fixture.bank, "SafeERC20FailedOperation");
    }
    this.count("deposit");
  }

  /** Some transactions of players, without those that would fail after the segments `before`. */
  private async transactions(all: readonly Placed[], before: readonly Uint8Array[]): Promise<readonly Signed[]> {
    const { ledger } = this.bankOf;
    const nonces = new Map<string, bigint>();
    const signed: Signed[] = [];
    for (let i = 0; i < 2 + this.random.below(7); i++) {
      const transaction = this.random.below(5) === 0 ? this.sale(all) : this.transaction(all);
      if (transaction === undefined) continue;
      const signing = signingOf(ledger, transaction);
      const player = signing === undefined ? this.players[0] : this.byAddress.get(hexlify(signing.owner));
      if (player === undefined) continue;
      const nonce = signing === undefined ? 0n : (nonces.get(signing.counter) ?? signing.nonce);
      const next: Signed = [player.key, transaction, nonce];
      const body = bodyOf(this.layer2, 0, ...signed, next);
      if (await this.layer2.isForbidden([...before, body], this.draftOptions)) continue;
      if (signing !== undefined) nonces.set(signing.counter, nonce + 1n);
      signed.push(next);
      this.count(transaction.kind);
    }
    ledger.discard();
    return signed;
  }

  private pick<Kind extends LeafKind>(
    all: readonly Placed[],
    kind: Kind,
    fits: (leaf: LeafOf<Kind>) => boolean = () => true,
  ): Placed<Kind> | undefined {
    const found = all.filter(({ leaf }) => leaf.kind === kind && fits(leaf as LeafOf<Kind>));
    return found.length === 0 ? undefined : (this.random.pick(found) as unknown as Placed<Kind>);
  }

  /** An offer, a purchase, or the collection of a market's earnings. */
  private sale(all: readonly Placed[]): Transaction | undefined {
    const market = this.pick(all, "Market");
    if (market === undefined) return undefined;
    const kind = this.random.below(5);
    if (kind === 0) return { kind: "CollectFees", leaf: market.index };
    const { asset } = market.leaf;
    const terms = { amount: 1n, price: 400n };
    if (kind < 3) {
      const item = this.pick(all, "Item", ({ offer }) => offer?.market === market.index);
      const pay = this.pick(all, "Balance", (leaf) => leaf.asset === asset);
      return item && pay && { kind: "ItemBuy", ...terms, item: item.index, into: 0, pay: pay.index, validUntil: NEVER };
    }
    const item = this.pick(all, "Item");
    const receive = this.pick(all, "Balance", (leaf) => leaf.asset === asset && leaf.account === item?.leaf.account);
    const open = { market: market.index, until: NEVER, buyer: NO_ADDRESS };
    return item && receive && { kind: "ItemOffer", ...terms, ...open, item: item.index, receive: receive.index };
  }

  private transaction(all: readonly Placed[]): Transaction | undefined {
    const { random } = this;
    const pick = <Kind extends LeafKind>(kind: Kind): Placed<Kind> | undefined => this.pick(all, kind);
    const receiver = bytesOf(random.pick(this.players).address);
    const balance = pick("Balance");
    const item = pick("Item");
    const session = pick("Session");
    const account = pick("Account");
    if (balance === undefined || account === undefined) return undefined;
    const part = balance.leaf.amount === 0n ? 1n : BigInt(1 + random.below(Number(balance.leaf.amount)));
    const kind = random.below(17);
    if (kind < 2) return { kind: "Transfer", from: balance.index, to: pick("Balance")!.index, amount: part };
    if (kind === 2) return { kind: "TransferToNew", from: balance.index, to: receiver, amount: part };
    const offer = { fee: part / 9n, fillDeadline: BigInt(this.now) + MAX_FILL_SECONDS };
    if (kind < 6) return { kind: "Withdraw", from: balance.index, amount: part, receiver, ...offer };
    if (kind === 6) {
      const listed = all.filter(({ leaf }) => leaf.kind === "Game" && leaf.asset === balance.leaf.asset);
      if (listed.length === 0) return undefined;
      const share = random.pick([10_000, 6_000, 3_333]);
      const over = random.below(2) === 0 ? "finish" : "nothing";
      const setup = bytesOf(scripted(over, "nothing", [share, random.below(8) === 0 ? 1 : 10_000 - share]));
      const terms = { players: 2, moveSeconds: 2 * HOUR, lifeSeconds: 200 * HOUR, setup };
      const game = listed[0]!.index;
      return { kind: "SessionOpen", ...OPEN_TABLE, balance: balance.index, game, stake: part, ...terms };
    }
    if (kind < 9 && session !== undefined) {
      return { kind: "SessionJoin", item: 0, session: session.index, balance: balance.index, validUntil: NEVER };
    }
    if (kind < 12 && session !== undefined) {
      return kind === 9
        ? { kind: "SessionLeave", session: session.index, balance: session.leaf.seats[0]!.balance }
        : kind === 10
          ? {
              kind: "SessionMove",
              session: session.index,
              player: 0,
              move: bytesOf(scripted("finish", "nothing", [0, 10_000])),
            }
          : { kind: "SessionTimeout", session: session.index };
    }
    if (kind === 12 && session !== undefined) return { kind: "SessionSettle", session: session.index };
    if (kind === 13) return { kind: "CollectFees", leaf: pick("Game")!.index };
    const allowance = pick("Allowance");
    if (kind === 14 && allowance !== undefined) {
      const amount = allowance.leaf.amount;
      return { kind: "ItemMint", allowance: allowance.index, to: account.index, amount };
    }
    if (item === undefined) return undefined;
    const amount = BigInt(1 + random.below(Number(item.leaf.amount) || 1));
    return kind === 15
      ? random.below(3) === 0
        ? { kind: "ItemBurn", item: item.index, amount }
        : { kind: "ItemWithdraw", item: item.index, amount, receiver }
      : { kind: "ItemTransfer", item: item.index, to: account.index, into: 0, amount };
  }

  private get draftOptions(): DraftOptions {
    return { time: BigInt(this.now), callRules: scriptedResult };
  }

  /** All waiting entries, distributed over segments, then transactions. */
  private async draft(): Promise<{ readonly draft: Draft; readonly burned: Sums }> {
    let waiting = this.layer2.entries.length - Number(this.bankOf.ledger.queue);
    const bodies: Uint8Array[] = [];
    for (; waiting > IN_SEGMENT; waiting -= IN_SEGMENT) bodies.push(bodyOf(this.layer2, IN_SEGMENT));
    if (waiting > 0) bodies.push(bodyOf(this.layer2, waiting));
    const all = this.leaves();
    const signed = await this.transactions(all, bodies);
    bodies.push(bodyOf(this.layer2, 0, ...signed));
    const items = new Map(all.map(({ index, leaf }) => [index, leaf]));
    const draft = await this.layer2.draft(bodies, this.draftOptions);
    const burned = new Sums();
    signed.forEach(([, transaction], i) => {
      if (transaction.kind !== "ItemBurn" || draft.segments.at(-1)!.results[i] !== RESULT.Applied) return;
      const { id } = items.get(transaction.item) as LeafOf<"Item">;
      burned.add(Sums.item(id), transaction.amount);
    });
    return { draft, burned };
  }

  private async postBatch(): Promise<void> {
    const first = this.bankOf.ledger.nextLeaf;
    const { draft, burned } = await this.draft();
    const posted = await this.layer2.post(draft);
    this.burned.push(burned);
    this.recount();
    for (const { index, leaf } of this.leaves().filter(({ index }) => index >= first)) {
      if (leaf.kind === "Exit" || leaf.kind === "ItemExit" || leaf.kind === "FeeExit" || leaf.kind === "MarketExit") {
        this.exits.push({ batch: posted.batch, leaf, proof: this.bankOf.proof(index) });
      }
    }
    this.count("batch");
  }

  /**
   * A batch with a false claim, sometimes with another one on it: both are rolled back, and their entries wait again.
   */
  private async lie(): Promise<void> {
    const { rollup, sequencer } = this.fixture;
    const { draft } = await this.draft();
    const posted = await this.layer2.post(Layer2.lie(draft, draft.segments.length - 1));
    if (this.random.below(2) === 0) {
      this.now += 1;
      await this.layer2.post((await this.draft()).draft);
    }
    await this.prove(posted);
    await rollup.connect(sequencer).payBond({ value: PARAMS.bond });
    this.recount();
    this.count("lie");
  }

  private async prove(posted: PostedBatch): Promise<void> {
    const { rollup, prover } = this.fixture;
    const last = posted.segments.length - 1;
    await commit(this.fixture, posted, last);
    await rollup.proveFraud(this.layer2.proofOf(posted, last, await prover.getAddress()));
    this.layer2.forgetFrom(posted);
  }

  private isFinal({ batch }: Exit): boolean {
    return BigInt(this.now) >= batch.postedAt + PARAMS.challengeSeconds;
  }

  private async claim(): Promise<void> {
    const { bank } = this.fixture;
    const open = this.exits.filter(({ proof }) => !this.claimed.has(proof.index));
    const isBlocked = (exit: Exit): boolean => this.isFinal(exit) && creditsSilver(exit.leaf) && !this.silverMoves;
    // The vault records a failed payout as owed, but a failed transfer of fees reverts and leaves the leaf unclaimed.
    for (const { batch, proof } of open.filter(isBlocked)) {
      const sent = bank.claimFees.staticCall(batch, proof);
      await expect(sent).to.be.revertedWithCustomError(bank, "SafeERC20FailedOperation");
      this.count("blocked fees");
    }
    const others = open.filter((each) => !isBlocked(each));
    const exit = others.find((each) => this.isFinal(each)) ?? others[0];
    if (exit === undefined) return this.deposit();
    if (!this.isFinal(exit)) {
      const call = isFees(exit.leaf) ? bank.claimFees : bank.claimExit;
      await expect(call.staticCall(exit.batch, exit.proof)).to.be.revertedWithCustomError(
        this.fixture.rollup,
        "BatchNotFinal",
      );
      return this.count("early claim");
    }
    await this.pay(exit);
    this.count("claim");
  }

  private async pay({ batch, proof, leaf }: Exit): Promise<void> {
    const { bank } = this.fixture;
    const sent = (isFees(leaf) ? bank.claimFees : bank.claimExit)(batch, proof, OVERRIDES);
    if (leaf.kind === "Exit") {
      const payer = this.filled.get(proof.leaf);
      await expect(sent)
        .to.emit(bank, "ExitClaimed")
        .withArgs(proof.index, payer ?? getAddress(hexlify(leaf.receiver)), leaf.asset, leaf.amount);
      if (payer !== undefined) this.count("advance repaid");
    }
    await this.settle(sent);
    this.count(`paid: ${leaf.kind}`);
    this.owe(leaf, -1n);
    this.claimed.add(proof.index);
  }

  /** Advances a recent exit, sometimes one that never comes. Neither changes what the vault holds for layer 2. */
  private async fill(): Promise<void> {
    const { bank, payer } = this.fixture;
    const exit = this.exits.slice(-6).findLast(({ leaf }) => leaf.kind === "Exit");
    if (exit?.leaf.kind !== "Exit" || (exit.leaf.asset === SILVER_ASSET && !this.silverMoves)) return this.deposit();
    const isReal = this.random.below(4) !== 0;
    const bytes = isReal
      ? exit.proof.leaf
      : hexlify(encodeLeaf({ ...exit.leaf, nonce: NEVER + BigInt(this.operations) }));
    const value = exit.leaf.asset === BNB_ASSET ? exit.leaf.amount - exit.leaf.fee : 0n;
    const sent = bank.connect(payer).fillExit(bytes, { ...OVERRIDES, value });
    if (isReal && (this.filled.has(bytes) || this.claimed.has(exit.proof.index))) {
      await expect(sent).to.be.revertedWithCustomError(bank, "ExitPaid");
      return;
    }
    if (BigInt(this.now) > exit.leaf.fillDeadline) {
      await expect(sent).to.be.revertedWithCustomError(bank, "FillDeadlinePassed");
      return this.count("late fill");
    }
    await this.settle(sent);
    this.filled.set(bytes, await payer.getAddress());
  }

  private async assetOf(token: string): Promise<number> {
    for (let asset = 0; ; asset++) if ((await this.fixture.bank.tokenOf(asset)) === token) return asset;
  }

  /** Records failed payments, and the share of fees for posting. */
  private async settle(sent: ReturnType<VaultFixture["bank"]["claimExit"]>): Promise<void> {
    const { bank } = this.fixture;
    const receipt = await mined(sent);
    for (const log of receipt.logs) {
      const parsed = bank.interface.parseLog(log);
      if (parsed?.name === "FeesClaimed" && parsed.args.asset === BigInt(BNB_ASSET)) {
        this.reserved += ((parsed.args.amount as bigint) * REPAYMENT_BPS) / 10_000n;
      }
      if (parsed?.name !== "PayoutDeferred" && parsed?.name !== "ItemsOwed") continue;
      const [owner, what, amount] = [...parsed.args] as [string, string | bigint, bigint];
      const key = typeof what === "string" ? Sums.asset(await this.assetOf(what)) : Sums.item(what);
      const known = this.owed.get(`${owner} ${key}`);
      if (known === undefined) this.owed.set(`${owner} ${key}`, { owner, key, amount });
      else known.amount += amount;
      this.count("owed");
    }
  }

  /** Attempts that must fail: a second claim, an early one, another owner, before a freeze. */
  private async attack(): Promise<void> {
    const { bank, rollup } = this.fixture;
    const done = this.exits.filter(({ proof }) => this.claimed.has(proof.index));
    if (done.length !== 0) {
      const { batch, proof, leaf } = this.random.pick(done);
      const call = isFees(leaf) ? bank.claimFees : bank.claimExit;
      await expect(call.staticCall(batch, proof)).to.be.revertedWithCustomError(bank, "LeafClaimed");
    }
    const { index } = this.leaves().find(({ leaf }) => leaf.kind === "Balance")!;
    const { batch } = this.layer2.latest;
    const balance = this.bankOf.proof(index);
    const account = this.bankOf.proof(1);
    await expect(bank.escape.staticCall(batch, balance, account)).to.be.revertedWithCustomError(
      rollup,
      "RollupIsNotFrozen",
    );
    this.count("attack");
  }

  private async withdrawOwed(): Promise<void> {
    const [name, owed] = [...this.owed][0] ?? [];
    if (name === undefined || owed === undefined) return this.deposit();
    const { bank, prover, payer } = this.fixture;
    const to = await prover.getAddress();
    const [what, number] = owed.key.split(" ") as [string, string];
    const call =
      what === "asset"
        ? bank.interface.encodeFunctionData("withdraw", [await bank.tokenOf(number), to])
        : bank.interface.encodeFunctionData("withdrawOwedItems", [number, to]);
    if (owed.key === Sums.asset(SILVER_ASSET) && !this.silverMoves) return this.moods();
    const contract = await this.contractAt(owed.owner);
    if (contract !== undefined) await contract.execute(bank, call, OVERRIDES);
    else if (owed.owner === (await payer.getAddress())) await payer.sendTransaction({ to: bank, data: call });
    else {
      await setBalance(owed.owner, parseEther("1"));
      const player = this.byAddress.get(owed.owner.toLowerCase())!;
      await new Wallet(player.key, ethers.provider).sendTransaction({ to: await bank.getAddress(), data: call });
    }
    this.owed.delete(name);
    this.count("withdrawal");
  }

  private async contractAt(address: string): Promise<OperatorMock | undefined> {
    for (const contract of this.fixture.contracts) if ((await contract.getAddress()) === address) return contract;
    return undefined;
  }

  /** Receivers and a token start or stop refusing payments. */
  private async moods(): Promise<void> {
    const { contracts, games } = this.fixture;
    if (this.random.below(2) === 0) {
      const contract = this.random.pick(contracts);
      await contract.setRejects(!(await contract.rejects()));
    } else {
      this.silverMoves = !this.silverMoves;
      await games.silver.setReturnsFalse(!this.silverMoves);
    }
    this.count("mood");
  }

  /** Posting ends with a false batch that comes too late, and every account leaves. */
  async leave(): Promise<void> {
    const { bank, games, rollup } = this.fixture;
    if (!this.silverMoves) await games.silver.setReturnsFalse(false);
    this.silverMoves = true;
    for (let i = 0; i < 6; i++) await this.deposit();
    const { batch } = this.layer2.latest;
    await time.increase(PARAMS.challengeSeconds + PARAMS.openSeconds);
    this.now = await time.latest();
    const { draft } = await this.draft();
    await this.prove(await this.layer2.post(Layer2.lie(draft, draft.segments.length - 1)));
    expect((await rollup.head()).frozen).to.equal(true);
    this.recount();
    await this.check();

    const ledger = new Map(this.leaves().map(({ index, leaf }) => [index, leaf]));
    const proof = (index: number): LeafProofStruct => this.bankOf.proof(index);
    for (const [index, leaf] of ledger) {
      if (this.claimed.has(index)) continue;
      if (leaf.kind === "Exit" || leaf.kind === "ItemExit") {
        await this.settle(bank.claimExit(batch, proof(index), OVERRIDES));
      } else if (isFees(leaf) || leaf.kind === "Game" || leaf.kind === "Market") {
        await this.settle(bank.claimFees(batch, proof(index), OVERRIDES));
      } else if (leaf.kind === "Balance" || leaf.kind === "Item" || leaf.kind === "Allowance") {
        await this.settle(bank.escape(batch, proof(index), proof(leaf.account), OVERRIDES));
      } else if (leaf.kind === "Session") {
        const balances = leaf.seats.slice(0, leaf.joined).map(({ balance }) => balance);
        const accounts = balances.map((balance) => (ledger.get(balance) as LeafOf<"Balance">).account);
        await this.settle(
          bank.escapeSession(
            batch,
            proof(index),
            proof(leaf.game),
            balances.map(proof),
            accounts.map(proof),
            OVERRIDES,
          ),
        );
      } else continue;
      this.claimed.add(index);
      this.owe(leaf, -1n);
      await this.check();
      this.count(`left: ${leaf.kind}`);
    }
    const entries = this.layer2.entries;
    for (let number = Number((await rollup.head()).queue); number < entries.length; number++) {
      await this.settle(bank.refund(number, entries[number]!, OVERRIDES));
      this.refunded.add(number);
      await this.check();
      this.count("refund");
    }
    while (this.owed.size !== 0) {
      await this.withdrawOwed();
      await this.check();
    }
  }

  /** Requires that only the reserve and items burned on layer 2 are left. */
  async expectEmpty(): Promise<void> {
    const { bank, assets } = this.fixture;
    await this.check();
    for (const asset of ASSETS) {
      expect(await bank.heldOf(asset)).to.equal(0n);
      expect(this.state.of(Sums.asset(asset))).to.equal(0n);
    }
    for (const id of this.items) {
      let burned = 0n;
      for (const sums of this.burned) burned += sums.of(Sums.item(id));
      expect(await assets.balanceOf(bank, id)).to.equal(burned);
      expect(await bank.heldItemsOf(id)).to.equal(burned);
    }
    for (const token of [this.fixture.games.gold, this.fixture.games.silver]) {
      expect(await token.balanceOf(bank)).to.equal(0n);
    }
    expect(await ethers.provider.getBalance(bank)).to.equal((await bank.postingRepayment()).reserve);
  }
}

describe("RollupVault: random operations against a reference model", () => {
  it("holds exactly the funds it owes after each operation, and owes nothing after all users leave the frozen rollup [ROLLUP-1, ROLLUP-7]", async () => {
    const fixture = await load(deployed);
    const studio = fixture.assets.connect(fixture.games.developer);
    const royalty = { royaltyReceiver: somebody(0).address, royaltyBps: 700 };
    const item = { kind: 1, unique: false, bound: false, cap: MANY, uri: "", ...royalty };
    const crown = await studio.defineItem.staticCall(GAME, item);
    await studio.defineItem(GAME, item);
    await studio.mint(fixture.payer, crown, MANY);
    const run = new Run(fixture, new Random(20_261_121), [crown]);
    await run.start();
    for (let i = 0; i < STEPS; i++) await run.step();
    await run.leave();
    await run.expectEmpty();
    const paid = ["advance repaid", "late fill", "paid: MarketExit", "left: Market", "left: Session", "refund"];
    const rare = scaled<string[]>([], ["blocked fees"]);
    for (const what of ["deposit", "batch", "claim", "owed", "lie", "withdrawal", ...paid, ...rare]) {
      expect(run.counts.get(what) ?? 0, what).to.be.greaterThan(0);
    }
  });
});
