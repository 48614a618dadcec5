import { expect } from "chai";
import { parseEther } from "ethers";
import type { ChainAccess } from "../../../../relayer/app/chainAccess";
import { balanceCheck, timeLeftMs } from "../../../../relayer/app/checks/balanceCheck";
import { Store } from "../../../../relayer/store/store";
import { CheckMetrics } from "../../../../runtime/metrics/checkMetrics";
import { RESERVE_GAS } from "../../../../runtime/txManager/fees/gasLimit";

const ACCOUNT = `0x${"5e".repeat(20)}`;
const HOUR_MS = 3_600_000;
const config = { name: "bsc", chainId: 56n, maxGasPrice: 1_000_000_000n };
const MIN = config.maxGasPrice * RESERVE_GAS;

describe("Relayer health check: gas account balance", () => {
  let store: Store;
  beforeEach(async () => {
    store = await Store.open({ sqlite: ":memory:" });
  });
  afterEach(() => store.close());

  /** Runs a new check, as a process would after a restart. */
  async function readAt(hours: number, balance: bigint) {
    const access = { config, balance: async () => balance } as unknown as ChainAccess;
    const check = balanceCheck(access, ACCOUNT, { balances: store.balances, clock: { now: () => hours * HOUR_MS } });
    const { summary, figures, problems, record } = await check.read(new AbortController().signal);
    const metrics = new CheckMetrics();
    await record?.(metrics);
    const secondsLeft = (await metrics.balanceLeft.get()).values[0]?.value;
    return { summary, figures, secondsLeft, metrics, problems: problems.map(({ name }) => name) };
  }

  it("estimates the time left from balance decreases only, so that a top-up does not hide the spending rate", () => {
    const hourly = (...balances: bigint[]) =>
      timeLeftMs(balances.map((balance, at) => ({ balance, at: at * HOUR_MS })));
    expect(hourly(100n, 90n, 80n)).to.equal(8 * HOUR_MS);
    expect(hourly(100n, 80n, 500n)).to.equal(50 * HOUR_MS);
    expect(hourly(100n, 0n)).to.equal(0);
    expect(hourly(100n, 100n, 120n)).to.equal(Infinity);
    expect([hourly(), hourly(100n)]).to.deep.equal([undefined, undefined]);
  });

  it("counts the time until the reserve for an account that stops its work there", () => {
    const samples = [100n, 90n].map((balance, at) => ({ balance, at: at * HOUR_MS }));
    expect([timeLeftMs(samples, 70n), timeLeftMs(samples, 95n)]).to.deep.equal([2 * HOUR_MS, 0]);
  });

  it("reports SenderBalanceLow as soon as the balance is below the minimum", async () => {
    expect((await readAt(0, MIN)).problems).to.deep.equal([]);
    const { problems, metrics } = await readAt(0, MIN - 1n);
    expect(problems).to.deep.equal(["SenderBalanceLow"]);
    expect((await metrics.balance.get()).values[0]?.value).to.equal(Number(MIN - 1n));
    expect((await metrics.minBalance.get()).values[0]?.value).to.equal(Number(MIN));
  });

  it("reports SenderBalanceRunningOut if the balance will last less than three days, across restarts, until it is topped up", async () => {
    await readAt(0, parseEther("1"));
    expect(await readAt(0.5, parseEther("0.99"))).to.deep.include({ problems: [], secondsLeft: undefined });
    const draining = await readAt(1, parseEther("0.98"));
    expect(draining).to.deep.include({ problems: ["SenderBalanceRunningOut"], secondsLeft: 49 * 3_600 });
    expect(draining.summary).to.contain("0.98 BNB").and.contain("49.0 hours");
    expect(draining.figures?.balance).to.deep.include({ wei: parseEther("0.98"), secondsLeft: 49 * 3_600 });
    expect(await readAt(1, parseEther("1.44"))).to.deep.include({ problems: [], secondsLeft: 72 * 3_600 });
  });

  it("ignores spending older than a day, and stores at most one sample per ten minutes", async () => {
    await readAt(0, parseEther("9"));
    for (const hours of [1, 1.1, 24.5]) await readAt(hours, parseEther("1"));
    expect(await readAt(24.6, parseEther("1"))).to.deep.include({ problems: [], secondsLeft: Infinity });
    const stored = await store.balances.since({ chainId: 56n, account: ACCOUNT }, 0);
    expect(stored.map(({ at }) => at / HOUR_MS)).to.deep.equal([1, 24.5]);
  });

  it("ignores samples from before the system clock was set back", async () => {
    await readAt(10, parseEther("1"));
    expect(await readAt(5, parseEther("0.5"))).to.deep.include({ problems: [], secondsLeft: undefined });
  });
});
