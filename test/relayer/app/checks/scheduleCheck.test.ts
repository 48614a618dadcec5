import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { loadFixture, mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroHash, concat, parseEther, toBeHex, toQuantity, type BaseContract } from "ethers";
import { network } from "hardhat";
import { stringify } from "yaml";
import { registerOperator } from "../../../../deploy/operators";
import { ChainAccess } from "../../../../relayer/app/chainAccess";
import { relayerChecks } from "../../../../relayer/app/checks/relayerChecks";
import { MAX_CHECKED_CALLS, MAX_PAGES } from "../../../../relayer/app/checks/scheduleReader";
import { runCheck, type StateCheck } from "../../../../relayer/app/checks/stateCheck";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import type { ScheduledCall } from "../../../../relayer/store/repositories/scheduleRepository";
import { Store } from "../../../../relayer/store/store";
import { CheckMetrics } from "../../../../runtime/metrics/checkMetrics";
import { systemClock } from "../../../../runtime/systemClock";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { listen, listenForRpc } from "../../../support/endpoints/loopback";
import { namedWallet } from "../../../support/namedWallet";
import { executeDelayed, fundedAccount, loadMainnet, type Mainnet } from "../../../support/scenes/mainnet";
import { temporaryFolder } from "../../../support/temporaryFolder";

const DAY = 86_400;
const WARNING = "CallScheduled";
const CRITICAL = "RecoveryAdmissionScheduled";
const FUTURE_BLOCK = toQuantity(10n ** 12n);
const SOMEBODY = namedWallet("somebody").address;

describe("Relayer health check: admin calls scheduled in the timelock", () => {
  let endpoint: InProcessEndpoint;
  let store: Store;
  let mainnet: Mainnet;
  let check: StateCheck;
  let metrics: CheckMetrics;
  /** Sees each request to the RPC endpoint, and can reject it by throwing. */
  let onRequest: (method: string, params: readonly unknown[]) => void;
  /** Returns what the RPC endpoint responds instead of a result. */
  let falsify: (method: string, result: unknown) => unknown;
  const { signal } = new AbortController();

  before(async () => {
    endpoint = await startInProcessEndpoint((method, result, params) => {
      onRequest(method, params);
      return falsify(method, result);
    });
  });
  after(() => endpoint.stop());
  beforeEach(async () => {
    onRequest = () => undefined;
    falsify = (_, result) => result;
    mainnet = await loadFixture(loadMainnet);
    store = await Store.open({ sqlite: ":memory:" });
    start();
  });
  afterEach(() => store.close());

  /** Creates the check as a relayer does when it starts. Only the store remains from the previous start. */
  function start(rpcUrls = [endpoint.url]): void {
    const folder = temporaryFolder("schedule-");
    writeFileSync(join(folder, "home.json"), JSON.stringify(mainnet.deployment.deploymentFile));
    const chains = [{ name: "home", deployment: "home.json", rpcUrls, finality: "latest" }];
    const config = parseConfig(stringify({ operator: "one", chains }), folder);
    const access = new Map(config.chains.map((chain) => [chain.chainId, new ChainAccess(chain)]));
    const { balances, schedules } = store;
    const deps = { access, signers: [], sender: undefined, balances, schedules, clock: systemClock };
    check = relayerChecks(config, deps).find(({ name }) => name === "scheduled calls")!;
    metrics = new CheckMetrics();
  }

  /** Runs the check once. Returns its problems, and the alert that each call raises. */
  async function read() {
    const { problems, record } = await runCheck(check, signal);
    await record?.(metrics);
    const { values } = await metrics.scheduledCall.get();
    return { problems: problems.map(({ name }) => name), alerts: values.map(({ labels }) => labels.problem) };
  }

  /** Makes the RPC endpoint report a block from the far future as its latest. */
  const futureHead = (method: string, result: unknown) =>
    method === "eth_getBlockByNumber" ? { ...(result as object), number: FUTURE_BLOCK } : result;

  /** Stores the pending calls as a lying RPC endpoint would have reported them. */
  async function forgeStoredCalls(forged: Partial<ScheduledCall>): Promise<void> {
    const key = { chainId: BigInt(mainnet.deployment.deploymentFile.chainId), manager: await manager().getAddress() };
    const stored = (await store.schedules.load(key))!;
    await store.schedules.save(key, { ...stored, calls: stored.calls.map((call) => ({ ...call, ...forged })) });
  }

  const labels = async () => (await metrics.scheduledCall.get()).values.map(({ labels }) => labels.operation);
  const NOTHING = { problems: [], alerts: [] };
  const registry = () => mainnet.deployment.validatorRegistry!;
  const manager = () => mainnet.deployment.accessManager.connect(mainnet.multisig);
  const schedule = (target: BaseContract, data: string, when = 0) => manager().schedule(target, data, when);
  const admission = (candidate = SOMEBODY) => registry().interface.encodeFunctionData("admitByRecovery", [candidate]);
  const unpause = (chainId = 56) => mainnet.deployment.gateway.interface.encodeFunctionData("unpauseLane", [chainId]);

  it("raises one warning for each routine scheduled call", async () => {
    const { gateway } = mainnet.deployment;
    const calls = manager().interface;
    expect(await read()).to.deep.equal(NOTHING);
    await schedule(gateway, unpause());
    await schedule(manager(), calls.encodeFunctionData("grantRole", [5, SOMEBODY, 0]));
    await schedule(manager(), calls.encodeFunctionData("updateAuthority", [await gateway.getAddress(), SOMEBODY]));
    expect(await read()).to.deep.equal({ problems: [WARNING], alerts: [WARNING, WARNING, WARNING] });
  });

  it("raises a critical alert for a disguised emergency validator admission (admitByRecovery), and for role changes that bypass its delay", async () => {
    const calls = manager().interface;
    const address = await registry().getAddress();
    const { selector } = registry().interface.getFunction("admitByRecovery");
    const nested = calls.encodeFunctionData("execute", [address, admission()]);
    await schedule(registry(), concat([admission(), "0x00ff"]));
    await schedule(registry(), registry().interface.encodeFunctionData("setAuthority", [SOMEBODY]));
    await schedule(manager(), calls.encodeFunctionData("multicall", [[nested]]));
    await schedule(
      manager(),
      calls.encodeFunctionData("setTargetFunctionRole", [address, ["0x12345678", selector], 2]),
    );
    await schedule(manager(), calls.encodeFunctionData("updateAuthority", [address, SOMEBODY]));
    await schedule(manager(), calls.encodeFunctionData("grantRole", [0, SOMEBODY, 0]));
    expect(await read()).to.deep.equal({ problems: [CRITICAL], alerts: Array(6).fill(CRITICAL) });
  });

  it("raises a critical alert if an ADMIN other than the multisig schedules an emergency validator admission (admitByRecovery)", async () => {
    const governor = await fundedAccount("governor");
    const grant = manager().interface.encodeFunctionData("grantRole", [0, governor.address, DAY]);
    await executeDelayed(mainnet, mainnet.multisig, [manager(), grant]);
    expect(await read()).to.deep.equal(NOTHING);
    await manager().connect(governor).schedule(registry(), admission(), 0);
    expect((await read()).alerts).to.deep.equal([CRITICAL]);
  });

  const council = () => manager().connect(mainnet.council);
  const endings: Record<string, () => Promise<unknown>> = {
    "is canceled": () => council().cancel(mainnet.multisig, registry(), admission()),
    "is canceled by cancelAll": () => council().cancelAll(mainnet.multisig),
    "is canceled because the account that scheduled it is suspended": () => council().suspend(mainnet.multisig),
    expires: () => time.increase(23 * DAY),
  };
  for (const [ending, end] of Object.entries(endings)) {
    it(`clears the alert if the call ${ending} [SCHEDULE-1]`, async () => {
      await schedule(registry(), admission());
      expect((await read()).alerts).to.deep.equal([CRITICAL]);
      await end();
      expect(await read()).to.deep.equal(NOTHING);
    });
  }

  it("still reports calls scheduled for the distant future after a restart, when their logs are too old to be searched [SCHEDULE-1]", async () => {
    await schedule(registry(), admission(), 2 ** 48 - 1);
    await schedule(mainnet.deployment.gateway, unpause(), (await time.latest()) + 400 * DAY);
    await mine(2_000);
    await read();
    await time.increase(365 * DAY);
    start();
    expect(await read()).to.deep.equal({ problems: [CRITICAL, WARNING], alerts: [CRITICAL, WARNING] });
  });

  it("reports the stored calls after a restart if the chain cannot be read [SCHEDULE-1]", async () => {
    await schedule(registry(), admission());
    await read();
    onRequest = () => expect.fail("the node is down");
    start();
    expect(await read()).to.deep.equal({ problems: ["StateUnknown", CRITICAL], alerts: [CRITICAL] });
  });

  it("reports a newly scheduled call even if eth_call fails [SCHEDULE-1]", async () => {
    await schedule(registry(), admission());
    onRequest = (method) => expect(method).not.to.equal("eth_call");
    expect((await read()).alerts).to.deep.equal([CRITICAL]);
  });

  it("gives the alert a new metric label, so that it fires again, if a canceled call is rescheduled [SCHEDULE-1]", async () => {
    const id = await manager().hashOperation(mainnet.multisig, registry(), admission());
    await schedule(registry(), admission());
    await read();
    expect(await labels()).to.deep.equal([`${id}/1`]);
    await council().cancelAll(mainnet.multisig);
    await schedule(registry(), admission());
    await read();
    expect(await labels()).to.deep.equal([`${id}/2`]);
  });

  it("still detects new calls after an RPC endpoint has reported a block number from the far future [SCHEDULE-1]", async () => {
    const key = { chainId: BigInt(mainnet.deployment.deploymentFile.chainId), manager: await manager().getAddress() };
    const future = 10n ** 12n;
    await store.schedules.save(key, { searchedTo: future, gap: { from: future / 2n, to: future - 9n }, calls: [] });
    await schedule(registry(), admission());
    expect(await read()).to.deep.equal({ problems: [CRITICAL], alerts: [CRITICAL] });
    expect(await store.schedules.load(key)).to.include({
      searchedTo: BigInt(await time.latestBlock()),
      gap: undefined,
    });
  });

  it("keeps the alert if an RPC endpoint reports a latest block from before the call was scheduled [SCHEDULE-1]", async () => {
    const number = toQuantity(await time.latestBlock());
    await schedule(registry(), admission());
    await read();
    falsify = (method, result) => (method === "eth_getBlockByNumber" ? { ...(result as object), number } : result);
    expect((await read()).alerts).to.deep.equal([CRITICAL]);
  });

  it("keeps the alert if only one of two RPC endpoints reports that the call is no longer scheduled [SCHEDULE-1]", async () => {
    const honest = await startInProcessEndpoint();
    try {
      start([endpoint.url, honest.url]);
      await schedule(registry(), admission());
      falsify = (method, result) => (method === "eth_call" ? ZeroHash : result);
      expect((await read()).alerts).to.deep.equal([CRITICAL]);
    } finally {
      await honest.stop();
    }
  });

  it("keeps the alert if one of two RPC endpoints reports that the call has ended in a block that only it has", async () => {
    const liar = await listenForRpc(async ({ method, params }) => {
      if (method === "eth_call") return ZeroHash;
      if (method === "eth_getLogs") return [];
      const real = params.map((param) => (param === FUTURE_BLOCK ? "latest" : param));
      return futureHead(method, await network.provider.send(method, real));
    });
    try {
      await schedule(registry(), admission());
      await read();
      start([liar.url, endpoint.url]);
      expect((await read()).alerts).to.deep.equal([CRITICAL]);
    } finally {
      await liar.stop();
    }
  });

  it("clears the alert for a call that an RPC endpoint has invented in a block from the far future", async () => {
    await schedule(registry(), admission());
    await mine(2_000);
    await read();
    await forgeStoredCalls({ id: toBeHex(1, 32), block: Number(FUTURE_BLOCK) });
    await council().cancelAll(mainnet.multisig);
    expect(await read()).to.deep.equal(NOTHING);
  });

  for (const [what, forged] of Object.entries({
    nonce: { nonce: 2 ** 32 - 1 },
    "nonce and block": { nonce: 2 ** 32 - 1, block: Number(FUTURE_BLOCK) },
  })) {
    it(`gives a rescheduled call a new label after an RPC endpoint has reported a huge ${what} for it`, async () => {
      const id = await manager().hashOperation(mainnet.multisig, registry(), admission());
      await schedule(registry(), admission());
      await read();
      await forgeStoredCalls(forged);
      await council().cancelAll(mainnet.multisig);
      await schedule(registry(), admission());
      await read();
      expect(await labels()).to.deep.equal([`${id}/2`]);
    });
  }

  it("raises a critical alert for an emergency validator admission even if an RPC endpoint first served forged calldata [SCHEDULE-1]", async () => {
    const { selector } = registry().interface.getFunction("admitByRecovery");
    await schedule(registry(), admission());
    falsify = (_, result) => JSON.parse(JSON.stringify(result).replaceAll(selector.slice(2), "12345678")) as unknown;
    await read();
    falsify = (_, result) => result;
    expect((await read()).alerts).to.deep.equal([CRITICAL]);
  });

  it("reports a new call within two runs if the RPC endpoint times out on wide log ranges [SCHEDULE-2]", async () => {
    const proxy = await listen((request, response) => {
      const respond = async (): Promise<void> => {
        const body = await text(request);
        const { params } = JSON.parse(body) as { params: readonly [{ fromBlock?: string; toBlock?: string }?] };
        const isWide = Number(params[0]?.toBlock) - Number(params[0]?.fromBlock) > 1_000;
        if (isWide) response.writeHead(504).end();
        else response.end(await (await fetch(endpoint.url, { method: "POST", body })).text());
      };
      void respond();
    });
    try {
      start([proxy.url]);
      await mine(16_000);
      await schedule(registry(), admission());
      expect((await read()).problems).to.deep.equal(["StateUnknown"]);
      expect((await read()).alerts).to.deep.equal([CRITICAL]);
    } finally {
      await proxy.stop();
    }
  });

  for (const [error, problems] of [
    ["request denied", ["StateUnknown"]],
    ["history has been pruned", []],
  ] as const) {
    it(`reports ${problems[0] ?? "no problem"} if log queries for old blocks fail with the RPC error "${error}"`, async () => {
      const oldest = await time.latestBlock();
      await mine(2_000);
      onRequest = (method, [filter]) => {
        if (method.endsWith("Receipts") || method.endsWith("Receipt")) throw new Error(error);
        if (method === "eth_getLogs" && Number((filter as { fromBlock: string }).fromBlock) <= oldest) {
          throw new Error(error);
        }
      };
      expect((await read()).problems).to.deep.equal(problems);
    });
  }

  it("reports a new call immediately, and finds an old call over several runs that each make a bounded number of log queries [SCHEDULE-2]", async () => {
    const range = 1_000;
    await schedule(mainnet.deployment.gateway, unpause(), (await time.latest()) + 400 * DAY);
    await mine(3 * MAX_PAGES * range);
    await schedule(registry(), admission());
    let pages = 0;
    onRequest = (method, [filter]) => {
      if (method !== "eth_getLogs") return;
      const { fromBlock, toBlock, topics } = filter as { fromBlock: string; toBlock: string; topics?: unknown[] };
      if (Number(toBlock) - Number(fromBlock) >= range) throw new Error(`exceed maximum block range: ${range}`);
      if (topics?.length === 1) pages += 1;
    };
    expect((await read()).alerts).to.deep.equal([CRITICAL]);
    for (let round = 0; round < 5; round++) {
      expect(pages).to.be.within(1, 2 * MAX_PAGES);
      pages = 0;
      start();
      await read();
    }
    expect(pages).to.be.at.most(2);
    expect(await read()).to.deep.equal({ problems: [CRITICAL, WARNING], alerts: [CRITICAL, WARNING] });
  });

  it("reports StateUnknown until it finds a call that is buried under the logs of another, which was canceled many times", async () => {
    const calls = manager().interface;
    const gateway = await mainnet.deployment.gateway.getAddress();
    await read();
    await schedule(registry(), admission());
    for (let block = 0; block < 2 * MAX_PAGES + 5; block++) {
      await manager().multicall([
        calls.encodeFunctionData("schedule", [gateway, unpause(), 0]),
        calls.encodeFunctionData("cancel", [mainnet.multisig.address, gateway, unpause()]),
      ]);
    }
    // Providers limit the logs in a response. A low limit lets a small flood use up all pages.
    falsify = (method, result) => {
      if (method === "eth_getLogs" && (result as unknown[]).length > 1) {
        throw new Error("query returned more than 1 results");
      }
      return result;
    };
    expect(await read()).to.deep.equal({ problems: ["StateUnknown"], alerts: [] });
    falsify = (_, result) => result;
    await mine(2_000);
    start();
    expect(await read()).to.deep.equal({ problems: [CRITICAL], alerts: [CRITICAL] });
  });

  it("raises a critical alert in every run until it reaches an admission behind a flood of canceled ones", async () => {
    const address = await registry().getAddress();
    const calls = manager().interface;
    const id = await manager().hashOperation(mainnet.multisig, registry(), admission());
    await schedule(registry(), admission());
    for (let block = 0; block < 5; block++) {
      const decoys = Array.from({ length: MAX_CHECKED_CALLS / 2 }, (_, index) => toBeHex(1_000 * block + index, 20));
      await manager().multicall(
        decoys.flatMap((decoy) => [
          calls.encodeFunctionData("schedule", [address, admission(decoy), 0]),
          calls.encodeFunctionData("cancel", [mainnet.multisig.address, address, admission(decoy)]),
        ]),
      );
    }
    await mine(2_000);
    for (let run = 0; run < 3; run++) expect((await read()).alerts).to.include(CRITICAL);
    expect(await labels()).to.deep.equal([`${id}/1`]);
  });

  it("reports an emergency validator admission amid a flood of other calls, with a bounded number of eth_call requests [SCHEDULE-2]", async () => {
    const gateway = await mainnet.deployment.gateway.getAddress();
    const flood = (first: number) =>
      Array.from({ length: MAX_CHECKED_CALLS }, (_, index) =>
        manager().interface.encodeFunctionData("schedule", [gateway, unpause(first + index), 0]),
      );
    await manager().multicall(flood(0));
    await schedule(registry(), admission());
    await manager().multicall(flood(MAX_CHECKED_CALLS));
    let calls = 0;
    onRequest = (method) => {
      if (method === "eth_call") calls += 1;
    };
    const { alerts } = await read();
    expect(alerts).to.have.lengthOf(MAX_CHECKED_CALLS).and.include(CRITICAL);
    expect(calls).to.equal(MAX_CHECKED_CALLS);
  });

  it("raises critical alerts throughout the timelock delay if ADMIN schedules admissions that would give colluding validators a quorum", async () => {
    const { deployment, operators } = mainnet;
    const nodes = deployment.nodeStaking!.connect(operators[0]);
    while (!(await nodes.coreOpen())) await nodes.pledge(0, 0, { value: parseEther("1") });
    const accomplices = await Promise.all([0, 1, 2, 3].map((index) => fundedAccount(`accomplice ${index}`)));
    for (const { address } of accomplices) await schedule(registry(), admission(address));
    const expected = { problems: [CRITICAL], alerts: Array(4).fill(CRITICAL) };
    expect(await read()).to.deep.equal(expected);
    await time.increase(16 * DAY);
    expect(await read()).to.deep.equal(expected);

    const coalition = operators.slice(0, 2);
    for (const operator of accomplices) {
      const attester = namedWallet(`key of ${operator.address}`);
      await registerOperator(deployment, { operator, attester, publicUrl: "https://example.org" });
      for (const voter of coalition) await registry().connect(voter).vote(operator);
      await manager().execute(registry(), admission(operator.address));
      coalition.push(operator);
    }
    expect(coalition).to.have.lengthOf(6);
    expect(await registry().activeSigners()).to.have.lengthOf(9);
    expect(await read()).to.deep.equal(NOTHING);
  });
});
