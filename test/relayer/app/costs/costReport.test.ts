import { impersonateAccount, setBalance, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, concat, keccak256, parseEther, toBeHex, toQuantity } from "ethers";
import { ethers } from "hardhat";
import { join } from "node:path";
import { stringify } from "yaml";
import { DELEGATION } from "../../../../protocol/abi/delegation";
import { ROLLUP } from "../../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../../protocol/abi/rollupVault";
import { encodeDelivery } from "../../../../protocol/crosschain/delivery";
import { costLines } from "../../../../relayer/app/costs/costLines";
import { costRecorder } from "../../../../relayer/app/costs/costRecorder";
import { readCosts, type ChainCosts } from "../../../../relayer/app/costs/costReport";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import type { RelayerConfig } from "../../../../relayer/config/config";
import { COST_SECONDS, TRANSACTION_SECONDS } from "../../../../relayer/store/retention/retentionWindows";
import { Store } from "../../../../relayer/store/store";
import { STORE_SCHEMA } from "../../../../relayer/store/storeSchema";
import { createLog } from "../../../../runtime/log/log";
import { Metrics } from "../../../../runtime/metrics/metrics";
import { openSqlite } from "../../../../runtime/sql/sqlite";
import {
  REMOTE_CHAIN,
  deployGateway,
  load,
  onRemote,
  type GatewayFixture,
} from "../../../support/contracts/crosschain";
import { writeDeploymentFile } from "../../../support/deploymentFile";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { errorOf } from "../../../support/expectError";
import { namedWallet } from "../../../support/namedWallet";
import { pruneAfterWindow } from "../../../support/store/pruning";
import { storeAtVersion } from "../../../support/store/versions";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { InProcessChain } from "../../cassini/support/inProcessChain";

const DAY = 86_400n;
const GWEI = 10n ** 9n;
const VERSION_OF_3 = 8;
const SENDER = namedWallet("the relayer's sender");
const PAYOUT = namedWallet("the relayer's payout").address;
const STRANGER = namedWallet("another deliverer").address;
const ACCOUNT = { chainId: 31_337n, sender: SENDER.address };
const REVERTING = `0x${"fe".repeat(20)}`;
/** Stands in for the rollup, its vault and the delegation contract, and emits any event. */
const EMITTER = `0x${"ee".repeat(20)}`;

type Change = (method: string, result: unknown, params: readonly unknown[]) => unknown;

/** Answers like a node that keeps only the latest state. */
function withoutArchive(latest: bigint): Change {
  return (method, result, params) => {
    if (method === "eth_getTransactionCount" && BigInt(params[1] as string) < latest) {
      throw new Error("missing trie node");
    }
    return result;
  };
}

describe("relayer costs command", () => {
  const { signal } = new AbortController();
  let endpoint: InProcessEndpoint;
  let change: Change;
  let methods: string[];
  let fixture: GatewayFixture;
  let config: RelayerConfig;
  let store: Store;
  /** The start of the first day on which the relayer sends. */
  let start: bigint;

  before(async () => {
    endpoint = await startInProcessEndpoint((method, result, params) => {
      methods.push(method);
      return change(method, result, params);
    });
  });
  after(() => endpoint.stop());

  beforeEach(async () => {
    change = (_, result) => result;
    methods = [];
    fixture = await load(deployGateway);
    await setBalance(SENDER.address, parseEther("10"));
    await setCode(REVERTING, "0x5f5ffd");
    const contracts = {
      Gateway: await fixture.gateway.getAddress(),
      Rollup: EMITTER,
      RollupVault: EMITTER,
      Delegation: EMITTER,
    };
    const deployment = writeDeploymentFile(31_337, contracts);
    const chains = [{ name: "home", deployment, rpcUrls: [endpoint.url], finality: "latest", payout: PAYOUT }];
    config = parseConfig(stringify({ operator: "one", chains }), "/");
    store = await Store.open({ sqlite: ":memory:" });
    start = await nextDay();
  });
  afterEach(() => store.close());

  /** Mines a block in the last second of today, and returns the start of tomorrow. */
  async function nextDay(): Promise<bigint> {
    const midnight = ((BigInt(await time.latest()) + 2n) / DAY + 1n) * DAY;
    await time.increaseTo(midnight - 1n);
    await time.setNextBlockTimestamp(midnight);
    return midnight;
  }

  const balance = (): Promise<bigint> => ethers.provider.getBalance(SENDER.address);
  const latest = async (): Promise<bigint> => BigInt(await ethers.provider.getBlockNumber());

  /**
   * Stores a call with its attempts, and mines one of them. Returns by how much the sender's balance has fallen.
   * @param minedAt The index of the attempt that is mined.
   */
  async function send(to: string, value = 0n, kinds: readonly ("call" | "noop")[] = ["call"], minedAt = 0) {
    const before = await balance();
    const nonce = await ethers.provider.getTransactionCount(SENDER.address);
    const call = { ...ACCOUNT, key: `call ${nonce}`, to, data: "0x", value, gasLimit: 50_000n, createdAt: 0 };
    await store.transactions.reserve(call, BigInt(nonce));
    const signed: string[] = [];
    for (const [at, kind] of kinds.entries()) {
      const fees = { maxFeePerGas: BigInt(50 + at) * GWEI, maxPriorityFeePerGas: BigInt(1 + at) * GWEI };
      const payload = kind === "call" ? { to, value } : { to: SENDER.address };
      const raw = await SENDER.signTransaction({ chainId: 31_337, nonce, gasLimit: 50_000n, ...payload, ...fees });
      const attempt = { hash: keccak256(raw), raw, nonce: BigInt(nonce), kind, createdAt: 0, ...fees };
      await store.transactions.addAttempt(call, attempt);
      signed.push(raw);
    }
    const raw = signed[minedAt] as string;
    const sending = ethers.provider.send("eth_sendRawTransaction", [raw]);
    await (to === REVERTING ? errorOf(sending, Error) : sending);
    const outcome = { hash: keccak256(raw), succeeded: to !== REVERTING, blockNumber: await latest(), gasUsed: 0n };
    if (kinds[minedAt] === "noop") await store.transactions.settleAbandoned(call);
    else await store.transactions.settleMined(call, outcome);
    return before - (await balance());
  }

  /** Sends a message, and has its fee credited to `payee`. Returns the fee. */
  async function earn(payee: string): Promise<bigint> {
    const { gateway, remote, wallets } = fixture;
    const { outSeq } = await gateway.laneState(REMOTE_CHAIN);
    await gateway.setFees(REMOTE_CHAIN, { base: 1_000n + outSeq, perGas: 0n, perByte: 0n });
    const value = await gateway.quote(REMOTE_CHAIN, 0n, 0n);
    await gateway.sendMessage(onRemote(STRANGER), "0x", [], { value });
    remote.deliverBatch(outSeq + 1n, 0n, payee);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: Number(outSeq) })));
    return value;
  }

  async function emit({ topics, data }: { readonly topics: readonly string[]; readonly data: string }): Promise<void> {
    // The code copies its calldata to memory, pushes the topics, and logs both.
    const pushes = topics.toReversed().map((topic) => concat(["0x7f", topic]));
    await setCode(EMITTER, concat(["0x365f5f37", ...pushes, "0x365f", toBeHex(0xa0 + topics.length)]));
    await (await ethers.provider.getSigner()).sendTransaction({ to: EMITTER, data });
  }

  /** Runs what a relayer runs once an hour before it prunes its transactions. */
  async function record(): Promise<void> {
    const log = createLog({ operator: "one", level: "silent" }, process.stdout);
    const recorder = costRecorder({
      config,
      store,
      log,
      metrics: new Metrics(),
      clock: { sleep: async () => undefined },
    });
    for (const step of await recorder(ACCOUNT.chainId, await new InProcessChain().finalized(), signal)) {
      while (await step());
    }
  }

  async function prune(): Promise<void> {
    const number = await latest();
    const step = (timestamp: bigint) => store.retention.pruneTransactions(ACCOUNT.chainId, { number, timestamp });
    await pruneAfterWindow(step, TRANSACTION_SECONDS);
  }

  async function costs(since = start) {
    methods = [];
    const report = await readCosts(config, store, { signer: undefined, sender: SENDER.address }, since, signal);
    const [chain] = report.chains;
    expect(chain).not.to.have.property("failure");
    const { days } = chain as ChainCosts;
    return {
      ...(chain as ChainCosts),
      ok: report.ok,
      spent: days.map(({ spent }) => spent),
      earned: days.map(({ earned }) => earned),
      lines: costLines(report),
    };
  }

  it("equals each day's fall of the balance, with values, reverts, replacements and no-ops", async () => {
    const first = (await send(STRANGER, 7n)) + (await send(REVERTING, parseEther("1")));
    await nextDay();
    await nextDay();
    const replaced = (await send(STRANGER, 0n, ["call", "call"], 1)) + (await send(STRANGER, 5n, ["call", "noop"], 0));
    const third = replaced + (await send(STRANGER, parseEther("1"), ["call", "call", "noop"], 2));
    const { ok, spent, total } = await costs();
    expect([ok, spent, total.spent]).to.deep.equal([true, [first, 0n, third], first + third]);
    expect(total.spending[0]).to.deep.include({ transactions: 5, reverted: 1, noops: 1, value: 12n });
  });

  it("starts at the given second, and does not read the receipts of all earlier transactions", async () => {
    for (let count = 0; count < 10; count++) await send(STRANGER);
    const spent = await send(STRANGER);
    change = withoutArchive(await latest());
    expect((await costs(BigInt(await time.latest()))).total.spent).to.equal(spent);
    expect(methods.filter((method) => method === "eth_getTransactionReceipt").length).to.be.below(10);
  });

  it("adds the L1 fee of a receipt", async () => {
    const spent = await send(STRANGER);
    change = (method, result) =>
      method === "eth_getTransactionReceipt" ? { ...(result as object), l1Fee: toQuantity(123n) } : result;
    expect((await costs()).total.spent).to.equal(spent + 123n);
  });

  it("credits each day's fees to their payee, and counts a withdrawal's gas but not its amount", async () => {
    const first = (await earn(SENDER.address)) + (await earn(PAYOUT));
    await earn(STRANGER);
    await nextDay();
    const second = (await earn(PAYOUT)) + (await earn(PAYOUT));
    const ofSender = await fixture.gateway.owed(SENDER.address, ZeroAddress);
    const before = await balance();
    await impersonateAccount(SENDER.address);
    await fixture.gateway.connect(await ethers.getSigner(SENDER.address)).withdraw(ZeroAddress, SENDER.address);
    const { ok, earned, spent, total } = await costs();
    expect([ok, earned, spent]).to.deep.equal([true, [first, second], [0n, before + ofSender - (await balance())]]);
    expect(total.earnings).to.have.deep.members([
      { source: "deliveryFees", account: SENDER.address, amount: ofSender },
      { source: "deliveryFees", account: PAYOUT, amount: await fixture.gateway.owed(PAYOUT, ZeroAddress) },
    ]);
  });

  it("counts its own rewards and repayments, and does not add commissions in COS to them", async () => {
    for (const [own, other] of [
      [SENDER.address, STRANGER],
      [STRANGER, SENDER.address],
    ] as const) {
      const proof = { number: 1n, batchHash: ZeroHash, poster: other, prover: own, reward: 100n };
      await emit(ROLLUP.encodeEventLog("FraudProven", proof));
      await emit(ROLLUP_VAULT.encodeEventLog("PostingRepaid", { receiver: own, amount: 20n }));
      const reward = { epoch: 1n, validator: own, commission: 3n, toDelegators: 4n, rewardPerShare: 5n };
      await emit(DELEGATION.encodeEventLog("RewardCredited", reward));
    }
    const { total } = await costs();
    expect(total.earned).to.equal(120n);
    expect(total.earnings.map(({ source, amount }) => [source, amount])).to.have.deep.members([
      ["fraudProofRewards", 100n],
      ["postingRepayments", 20n],
      ["commission", 3n],
    ]);
  });

  it("needs no receipt for recorded costs, even after their transactions were pruned", async () => {
    const spent = (await send(STRANGER)) + (await send(STRANGER, 1n, ["call", "noop"], 1)) + (await send(REVERTING));
    await record();
    await prune();
    methods = [];
    await record();
    expect(methods).to.deep.equal([]);
    expect((await costs()).total.spent).to.equal(spent);
    expect(methods).not.to.include("eth_getTransactionReceipt");
  });

  it("records a cost in a later round if the endpoint failed at first", async () => {
    const spent = (await send(STRANGER)) + (await send(STRANGER));
    change = () => Promise.reject(new Error("down"));
    await record();
    change = (_, result) => result;
    await record();
    await prune();
    expect((await costs()).total.spent).to.equal(spent);
  });

  it("records the costs that follow a receipt which cannot be read", async () => {
    for (let count = 0; count < 3; count++) await send(STRANGER);
    const [unreadable] = await store.costs.signedWith(ACCOUNT, 0n);
    change = (_, result, [hash]) => (hash === unreadable?.hash ? { ...(result as object), gasUsed: null } : result);
    await record();
    expect(await store.costs.unrecordedNonces(ACCOUNT)).to.deep.equal([0n]);
  });

  it("ends a round after five unreadable receipts in a row, but not after five with readable ones between", async () => {
    for (let count = 0; count < 10; count++) await send(STRANGER);
    let receipts = 0;
    const spoiling =
      (interval: number): Change =>
      (method, result) => {
        if (method !== "eth_getTransactionReceipt") return result;
        return receipts++ % interval === 0 ? { ...(result as object), gasUsed: null } : result;
      };
    change = spoiling(1);
    await record();
    expect(receipts).to.equal(5);
    receipts = 0;
    change = spoiling(2);
    await record();
    expect(await store.costs.unrecordedNonces(ACCOUNT)).to.deep.equal([0n, 2n, 4n, 6n, 8n]);
  });

  it("reports expired costs as unknown, and the days after the last of them as complete", async () => {
    await send(STRANGER);
    await send(STRANGER);
    await time.increase(COST_SECONDS);
    const today = await nextDay();
    const spent = await send(STRANGER);
    await record();
    await prune();
    change = withoutArchive(await latest());
    expect((await store.costs.since(ACCOUNT, 0n)).map(({ nonce }) => nonce)).to.deep.equal([1n, 2n]);
    expect((await costs()).spent.slice(0, 2)).to.deep.equal([null, 0n]);
    expect((await costs(today)).spent).to.deep.equal([spent]);
  });

  it("reads a store of 3.0.0 without migrating it, and reports only the days that it has pruned as unknown", async () => {
    const sqlite = join(temporaryFolder("costs-"), "relayer.sqlite");
    await storeAtVersion({ sqlite }, STORE_SCHEMA, VERSION_OF_3);
    await store.close();
    const running = new Store(openSqlite(sqlite));
    store = running;
    await send(STRANGER);
    await send(STRANGER);
    await prune();
    const tomorrow = await nextDay();
    const second = await send(STRANGER);
    change = withoutArchive(await latest());
    store = await Store.openReadOnly({ sqlite });
    try {
      const { ok, spent, total, gaps, lines } = await costs();
      expect([ok, spent, total.spent]).to.deep.equal([false, [null, second], null]);
      expect(gaps.map(({ of }) => of)).to.deep.equal(["spending"]);
      expect(lines.find((line) => line.includes("total"))).to.contain("unknown");
      expect(await costs(tomorrow)).to.deep.include({ ok: true, spent: [second] });
    } finally {
      await running.close();
    }
  });

  it("reports spending as unknown if another program used the account, or if a receipt is gone", async () => {
    await send(STRANGER);
    change = (method, result) => (method === "eth_getTransactionReceipt" ? null : result);
    expect((await costs()).spent).to.deep.equal([null]);
    change = (_, result) => result;
    await SENDER.connect(ethers.provider).sendTransaction({ to: STRANGER });
    expect((await costs()).spent).to.deep.equal([null]);
  });

  it("reports earnings as unknown for the days whose logs the node has silently pruned", async () => {
    await earn(PAYOUT);
    const pruned = await latest();
    await nextDay();
    await earn(PAYOUT);
    await nextDay();
    const third = await earn(PAYOUT);
    change = (method, result) =>
      method === "eth_getLogs"
        ? (result as { blockNumber: string }[]).filter((log) => BigInt(log.blockNumber) > pruned)
        : result;
    const { ok, earned, total } = await costs();
    expect([ok, earned[0], earned[2], total.earned, total.spent]).to.deep.equal([false, null, third, null, 0n]);
  });

  it("gives no figures for a chain that has no final block in the period", async () => {
    const report = await readCosts(config, store, { signer: undefined, sender: SENDER.address }, start + DAY, signal);
    expect(report.ok).to.equal(false);
    expect(report.chains[0]).to.have.keys("chain", "chainId", "symbol", "failure");
  });
});
