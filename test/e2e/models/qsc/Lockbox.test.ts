import type { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import type { ContractTransactionResponse } from "ethers";
import type { COSToken } from "../../../../typechain-types";
import { deployCOSBridge, HELD, type Bridge } from "../../../support/contracts/lockbox";
import { operationCount } from "../../../support/operationCount";
import { HOME, REMOTE, STATUS, at, sendIdOf } from "../../../support/contracts/qsc";
import { generator } from "../../../support/random";

const OPERATIONS = operationCount(2_500);
const SEED = 20_261_220;

type Side = "home" | "remote";

interface ModelTransfer {
  readonly sendId: string;
  readonly from: Side;
  readonly holder: number;
  readonly recipient: number;
  readonly amount: bigint;
  readonly deadline: bigint;
  status: "pending" | "succeeded" | "failed" | "reclaimed";
}

/** Balances of the token at home and of its counterpart, and everything that crossed. */
interface Model {
  readonly balances: Readonly<Record<Side, bigint[]>>;
  readonly paused: Record<Side, boolean>;
  readonly transfers: ModelTransfer[];
  /** Tokens that were sent to the lockbox directly. */
  donated: bigint;
}

function sum(values: readonly bigint[]): bigint {
  return values.reduce((total, value) => total + value, 0n);
}

/** A lockbox and its counterpart with their model: each operation is applied to both and must have the same result. */
class Run {
  readonly seen = new Map<string, number>();
  private readonly model: Model = {
    balances: { home: [HELD, 0n, 0n], remote: [0n, 0n, 0n] },
    paused: { home: false, remote: false },
    transfers: [],
    donated: 0n,
  };
  private readonly accounts: readonly HardhatEthersSigner[];
  private readonly below: (below: number) => number;

  constructor(
    private readonly bridge: Bridge<COSToken>,
    seed: number,
  ) {
    this.below = generator(seed);
    this.accounts = [bridge.alice, bridge.bob, bridge.carol];
  }

  /** One random operation. */
  async step(): Promise<void> {
    const side = this.below(2) === 0 ? "home" : "remote";
    const operations = [
      () => this.exchange(side),
      () => this.exchange(side),
      () => this.exchange(side),
      () => this.settle(),
      () => this.settle(),
      () => this.settle(),
      () => this.reclaim(),
      () => this.reclaim(),
      () => this.transfer(side),
      () => this.pause(side),
      () => this.donate(),
    ];
    await operations[this.below(operations.length)]!();
  }

  /** Checks that what is locked is the counterpart's supply plus all that is in flight, and is there. */
  async check(): Promise<void> {
    const { token, lockbox, remote } = this.bridge;
    const { balances, transfers, donated } = this.model;
    const inFlight = transfers.filter(({ status }) => status === "pending" || status === "failed");
    for (const [index, account] of this.accounts.entries()) {
      expect(await token.balanceOf(account)).to.equal(balances.home[index]);
      expect(await remote.balanceOf(account)).to.equal(balances.remote[index]);
    }
    const supply = await remote.totalSupply();
    const locked = await lockbox.locked();
    expect(supply).to.equal(sum(balances.remote));
    expect(locked).to.equal(supply + sum(inFlight.map(({ amount }) => amount)));
    expect(await token.balanceOf(lockbox)).to.equal(locked + donated);
  }

  private note(outcome: string): void {
    this.seen.set(outcome, (this.seen.get(outcome) ?? 0) + 1);
  }

  /** Expects `error`, or success without one. */
  private async expectOutcome(
    operation: string,
    error: string | undefined,
    call: () => Promise<ContractTransactionResponse>,
    effect: (sent: ContractTransactionResponse) => void | Promise<void>,
  ): Promise<void> {
    this.note(`${operation}: ${error ?? "done"}`);
    if (error === undefined) {
      await effect(await call());
      return;
    }
    const { token, lockbox } = this.bridge;
    // The existing token has errors of its own; those of the counterpart are among both.
    const source = lockbox.interface.getError(error) === null ? token : lockbox;
    await expect(call(), operation).to.be.revertedWithCustomError(source, error);
  }

  /** Mostly a part of the balance, sometimes all of it, or one more. */
  private amount(side: Side, holder: number): bigint {
    const balance = this.model.balances[side][holder]!;
    return [balance, balance + 1n][this.below(10)] ?? (balance * BigInt(this.below(100))) / 200n;
  }

  /** Locks at home, burns on the remote chain. */
  private async exchange(side: Side): Promise<void> {
    const { lockbox, remote } = this.bridge;
    const holder = this.below(2);
    const recipient = this.below(3);
    const amount = this.amount(side, holder);
    const deadline = this.below(3) === 0 ? BigInt(await time.latest()) + BigInt(2 + this.below(30)) : 0n;
    const contract = side === "home" ? lockbox : remote;
    const to = at(side === "home" ? REMOTE : HOME, this.accounts[recipient]!);
    let error: string | undefined;
    if (amount === 0n) error = "ExchangeAmountOutOfRange";
    else if (this.model.paused[side]) error = "EnforcedPause";
    else if (amount > this.model.balances[side][holder]!) error = "ERC20InsufficientBalance";
    await this.expectOutcome(
      side === "home" ? "lock" : "burn",
      error,
      () => contract.connect(this.accounts[holder]!).qcpExchangeWith(to, amount, deadline, 0n),
      async (sent) => {
        const sendId = await sendIdOf(contract, Promise.resolve(sent));
        this.model.balances[side][holder]! -= amount;
        this.model.transfers.push({ sendId, from: side, holder, recipient, amount, deadline, status: "pending" });
      },
    );
  }

  /** Delivers or fails a pending message. */
  private async settle(): Promise<void> {
    const pending = this.model.transfers.filter(({ status }) => status === "pending");
    const exchange = pending[this.below(Math.max(pending.length, 1))];
    if (exchange === undefined) return;
    const { homeGateway, remoteGateway } = this.bridge;
    const [source, other] = exchange.from === "home" ? [homeGateway, remoteGateway] : [remoteGateway, homeGateway];
    const target = exchange.from === "home" ? "remote" : "home";
    if (this.below(4) === 0) {
      await source.fail(exchange.sendId);
      exchange.status = "failed";
    } else {
      await source.deliver(exchange.sendId, other);
      const expired = exchange.deadline !== 0n && BigInt(await time.latest()) > exchange.deadline;
      exchange.status = expired || this.model.paused[target] ? "failed" : "succeeded";
      if (exchange.status === "succeeded") this.model.balances[target][exchange.recipient]! += exchange.amount;
    }
    const status = exchange.status === "failed" ? STATUS.failedFinal : STATUS.succeeded;
    expect(await source.statusOf(exchange.sendId)).to.equal(status);
    this.note(`${target === "home" ? "unlock" : "mint"}: ${exchange.status}`);
  }

  /** Reclaims any exchange in any state, by any account, also repeatedly and during a pause. */
  private async reclaim(): Promise<void> {
    const { transfers, paused, balances } = this.model;
    const failed = transfers.filter(({ status }) => status === "failed");
    const among = this.below(2) === 0 && failed.length > 0 ? failed : transfers;
    const exchange = among[this.below(Math.max(among.length, 1))];
    if (exchange === undefined) return;
    const { lockbox, remote } = this.bridge;
    const contract = exchange.from === "home" ? lockbox : remote;
    const errors = {
      pending: "NotReclaimable",
      succeeded: "NotReclaimable",
      failed: undefined,
      reclaimed: "NothingToReclaim",
    };
    await this.expectOutcome(
      `reclaim ${exchange.from}${paused[exchange.from] ? " while paused" : ""}`,
      errors[exchange.status],
      () => contract.connect(this.accounts[this.below(3)]!).qcpReclaim(exchange.sendId),
      () => {
        exchange.status = "reclaimed";
        balances[exchange.from][exchange.holder]! += exchange.amount;
      },
    );
  }

  /** A pause of the lockbox does not stop the existing token; one of the counterpart stops everything there. */
  private async transfer(side: Side): Promise<void> {
    const { token, remote } = this.bridge;
    const from = this.below(3);
    const to = this.below(3);
    const amount = this.amount(side, from);
    const { balances, paused } = this.model;
    let error: string | undefined;
    if (side === "remote" && paused.remote) error = "EnforcedPause";
    else if (amount > balances[side][from]!) error = "ERC20InsufficientBalance";
    const contract = side === "home" ? token : remote;
    await this.expectOutcome(
      `transfer ${side}`,
      error,
      () => contract.connect(this.accounts[from]!).transfer(this.accounts[to]!, amount),
      () => {
        balances[side][from]! -= amount;
        balances[side][to]! += amount;
      },
    );
  }

  private async pause(side: Side): Promise<void> {
    const { lockbox, remote, pauser } = this.bridge;
    const { paused } = this.model;
    // Pauses are short: most operations find both ends open.
    if (!paused[side] && this.below(3) !== 0) return;
    const contract = (side === "home" ? lockbox : remote).connect(pauser);
    await (paused[side] ? contract.unpause() : contract.pause());
    paused[side] = !paused[side];
  }

  /** Sends tokens to the lockbox directly. They cover nothing. */
  private async donate(): Promise<void> {
    const { token, lockbox, alice } = this.bridge;
    const amount = this.model.balances.home[0]! / 1_000n;
    await token.connect(alice).transfer(lockbox, amount);
    this.model.balances.home[0]! -= amount;
    this.model.donated += amount;
  }
}

describe("Lockbox: random operations against a reference model", () => {
  it(`keeps the locked amount equal to the remote supply plus tokens in transit over ${OPERATIONS} random operations (seed ${SEED}) [QSC-9]`, async () => {
    const run = new Run(await deployCOSBridge(), SEED);
    for (let count = 0; count < OPERATIONS; ++count) {
      await run.step();
      await run.check();
    }
    // The walk must have reached every outcome.
    for (const outcome of [
      "lock: done",
      "lock: EnforcedPause",
      "lock: ERC20InsufficientBalance",
      "burn: done",
      "burn: EnforcedPause",
      "burn: ERC20InsufficientBalance",
      "mint: succeeded",
      "mint: failed",
      "unlock: succeeded",
      "unlock: failed",
      "reclaim home: done",
      "reclaim home while paused: done",
      "reclaim remote: done",
      "reclaim home: NotReclaimable",
      "reclaim home: NothingToReclaim",
    ]) {
      expect(run.seen.get(outcome) ?? 0, outcome).to.be.above(0);
    }
  });
});
