import { expect } from "chai";
import { type JsonRpcProvider, NonceManager, ZeroHash } from "ethers";
import { artifacts } from "hardhat";
import { resolve } from "node:path";
import { buildArtifacts } from "../../../../deploy/contracts";
import { deployChain, openLane, type Deployment } from "../../../../deploy/deployment";
import { publishEpoch, registerOperator } from "../../../../deploy/operators";
import { localParameters } from "../../../../deploy/parameters";
import { LOCAL_LANE_LIMITS } from "../../../../deploy/parameters/lanes";
import { memoryDeploymentStore } from "../../../../deploy/deploymentFile/deploymentFile";
import type { LaneEnds } from "../../../../protocol/crosschain/hashChain";
import { interoperableAddress } from "../../../../protocol/crosschain/message";
import { opposite } from "../../../../relayer/cassini/lane";
import type { CassiniChain } from "../../../../relayer/cassini/cassiniRun";
import { startHardhatNode } from "../../../../devnet/nodes/nodes";
import { mined } from "../../../../sdk/chain/mined";
import { LONG_WAIT, until } from "../../../support/until";
import { FakeChain } from "../../../relayer/cassini/support/fakeChain";
import { accountOf, providerAt } from "../../../support/localAccounts";
import { Operator, StorePeer, epochOf, walletOf } from "../../../support/scenes/operators";
import { accessTo } from "../../../relayer/cassini/support/realChains";

const NAMES = ["alice", "bob", "carol", "dave"];
/** Indexes of the operators' accounts in the registry, and of their relayers' accounts. */
const OPERATOR = 3;
const SENDER = 10;
/** Seconds of a period; long enough that none ends by real time during the test. */
const PERIOD = 3_600n;
const ELSEWHERE = "0x00000000000000000000000000000000000B0B00";

describe("Relayer: automatic liveness checks", () => {
  const stops: (() => Promise<void>)[] = [];
  const operators = new Map<string, Operator>();
  let url: string;
  let provider: JsonRpcProvider;
  let deployment: Deployment;
  let lane: LaneEnds;

  before(async () => {
    const source = buildArtifacts(resolve((await artifacts.getBuildInfoPaths())[0] ?? "", "../.."));
    const node = await startHardhatNode({ chainId: 31_337 });
    url = node.url;
    provider = providerAt(url);
    stops.push(async () => {
      provider.destroy();
      await node.stop();
    });
    const parameters = localParameters({
      chainId: 31_337n,
      multisig: accountOf(1).address,
      guardian: accountOf(2).address,
      genesis: { operators: NAMES.map((_, index) => accountOf(OPERATOR + index).address) },
    });
    const { delegation, registry } = parameters;
    if (delegation === undefined || registry === undefined) throw new Error("not the home chain");
    const home = {
      signer: new NonceManager(accountOf(0).connect(provider)),
      parameters: {
        ...parameters,
        delegation: { ...delegation, epochSeconds: PERIOD },
        registry: { ...registry, renewAfter: 86_400n },
      },
      deploymentStore: memoryDeploymentStore(),
      artifacts: source,
    };
    deployment = await deployChain(home);
    await openLane(home, { chainId: 31_338n, gateway: ELSEWHERE, limits: LOCAL_LANE_LIMITS });
    for (const [index, name] of NAMES.entries()) {
      const operator = accountOf(OPERATOR + index).connect(provider);
      await registerOperator(deployment, { operator, attester: walletOf(name), publicUrl: `http://${name}.example` });
    }
    // After the grace time of the open period, and far from the end of the next one.
    await at(((await contracts().liveness.openPeriod()) + 1n) * PERIOD + PERIOD / 6n);
    await publishEpoch(contracts().registry, accountOf(0).connect(provider));
    lane = {
      sourceChainId: 31_337n,
      sourceGateway: await deployment.gateway.getAddress(),
      targetChainId: 31_338n,
      targetGateway: ELSEWHERE,
    };
  });

  after(async () => {
    for (const operator of operators.values()) await operator.close();
    for (const stop of stops) await stop();
  });

  async function at(seconds: bigint): Promise<void> {
    await provider.send("evm_setNextBlockTimestamp", [Number(seconds)]);
    await provider.send("evm_mine", []);
  }

  function contracts() {
    const { validatorRegistry: registry, liveness, delegation } = deployment;
    if (registry === undefined || liveness === undefined || delegation === undefined) throw new Error("not at home");
    return { registry, liveness, delegation };
  }

  /** Runs the relayer of one of the four operators; the other chain it sees never changes. */
  async function start(name: string): Promise<void> {
    const operator = new Operator(name);
    operators.set(name, operator);
    await operator.open();
    const account = accountOf(SENDER + NAMES.indexOf(name));
    const home = accessTo(url, 31_337, operator, account);
    const remote: CassiniChain = {
      reader: new FakeChain(opposite(lane), epochOf(1n, NAMES)),
      startBlock: 0n,
      pollMs: 100,
      payout: account.address,
    };
    const { registry, liveness } = contracts();
    const others = NAMES.filter((other) => other !== name);
    await operator.start(
      {
        lanes: [lane],
        chains: new Map([
          [31_337n, home],
          [31_338n, remote],
        ]),
        peers: () => others.map((other) => new StorePeer(other, [lane], () => storeOf(other))),
        authority: {
          chainId: 31_337n,
          gateway: lane.sourceGateway,
          registry: await registry.getAddress(),
          liveness: await liveness.getAddress(),
        },
      },
      { rotationStaggerMs: 200 },
    );
  }

  function storeOf(name: string): Operator["store"] {
    const operator = operators.get(name);
    if (operator === undefined) throw new Error(`${name} does not run`);
    return operator.store;
  }

  const explain = (): string => [...operators.values()].join("\n");

  it("records on chain which validators are signing, adds one that starts late, then closes the reward period and settles it", async () => {
    const { liveness, delegation, registry } = contracts();
    // The period of the deployment, in which no relayer ran, is closed first: there was nothing to sign.
    const period = await liveness.openPeriod();
    for (const name of ["alice", "bob", "carol"]) await start(name);
    await until("the first period is closed", async () => (await liveness.openPeriod()) === period + 1n, {
      ...LONG_WAIT,
      details: explain,
    });

    const sent = await deployment.gateway
      .connect(accountOf(1).connect(provider))
      .sendMessage(interoperableAddress(31_338n, ELSEWHERE), "0x1234", []);
    await mined(sent);
    const opened = () => liveness.queryFilter(liveness.filters.CheckOpened());
    await until("a liveness check is opened", async () => (await opened()).length > 0, {
      ...LONG_WAIT,
      details: explain,
    });
    const slot = (await opened())[0]?.args.slot ?? 0n;
    const set = [...(await registry.epochRecord(1n)).signers];
    const shown = async (): Promise<readonly string[]> => {
      const { digest, signed } = await liveness.checkOf(slot);
      expect(digest).to.not.equal(ZeroHash);
      return set.filter((_, index) => ((signed >> BigInt(index)) & 1n) === 1n);
    };
    const of = (names: readonly string[]): string[] => names.map((name) => walletOf(name).address);
    expect(await shown()).to.have.members(of(["alice", "bob", "carol"]));
    expect(slot / (await liveness.SLOTS())).to.equal(period + 1n);

    await start("dave");
    await until("all four validators have shown a signature", async () => (await shown()).length === 4, {
      ...LONG_WAIT,
      details: explain,
    });
    expect(await delegation.nextRewardEpoch()).to.equal(period + 1n);

    await at(await liveness.closableAt());
    await until("the second period is closed", async () => (await liveness.openPeriod()) === period + 2n, {
      ...LONG_WAIT,
      details: explain,
    });
    expect(await delegation.nextRewardEpoch()).to.equal(period + 2n);
    const [closed] = await liveness.queryFilter(liveness.filters.PeriodClosed(period + 1n));
    expect(closed?.args.checks).to.equal(1n);
    expect([...(closed?.args.signed ?? [])]).to.have.members(
      NAMES.map((_, index) => accountOf(OPERATOR + index).address),
    );
    expect(await delegation.queryFilter(delegation.filters.EpochSettled(period + 1n))).to.have.length(1);
    expect(await opened()).to.have.length(1);
    for (const index of NAMES.keys()) {
      expect(await liveness.missedOf(accountOf(OPERATOR + index).address)).to.equal(0n);
    }
  });
});
