import { expect } from "chai";
import { type JsonRpcProvider, NonceManager, SigningKey } from "ethers";
import { artifacts } from "hardhat";
import { resolve } from "node:path";
import { buildArtifacts } from "../../../deploy/contracts";
import { deployChain, openLane, type Deployment } from "../../../deploy/deployment";
import type { DeploymentOptions } from "../../../deploy/deploymentRun";
import { genesisOf, publishEpoch, registerOperator } from "../../../deploy/operators";
import { localParameters } from "../../../deploy/parameters";
import { LOCAL_LANE_LIMITS } from "../../../deploy/parameters/lanes";
import { memoryDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { opposite } from "../../../relayer/cassini/lane";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { GATEWAY } from "../../../protocol/abi/gateway";
import type { CassiniChain } from "../../../relayer/cassini/cassiniRun";
import { startHardhatNode, type LocalNode } from "../../../devnet/nodes/nodes";
import type { RemoteKey } from "../../../runtime/signers/remoteKey";
import { mined } from "../../../sdk/chain/mined";
import { FaultyEndpoint } from "../../support/endpoints/faultyEndpoint";
import { accountOf, providerAt } from "../../support/localAccounts";
import { Operator, StorePeer, walletOf } from "../../support/scenes/operators";
import { startRemoteSigner } from "../../support/scenes/signerStub";
import { LONG_WAIT, until } from "../../support/until";
import { accessTo } from "../../relayer/cassini/support/realChains";

const NAMES = ["alice", "bob", "carol", "dave"];
/** Indexes of the operators' accounts in the registry, and of their relayers' accounts. */
const OPERATOR = 3;
const SENDER = 10;
const DAY = 86_400;
/** Just over the minimum time between two rotations, in seconds. */
const ROTATION = 21;
/** Just over the minimum time between two different sets, which is twice as long. */
const CHANGE = 41;
/** Longer than any test takes. */
const NEVER_MS = 2_400_000;
const NOBODY = "0x00000000000000000000000000000000000B0B00";

/** One chain of the test: a node, its deployed contracts, and the endpoint for relayers. */
interface Chain {
  readonly node: LocalNode;
  readonly provider: JsonRpcProvider;
  readonly endpoint: FaultyEndpoint;
  readonly deployment: Deployment;
  readonly gateway: string;
}

describe("Relayer: automatic signer set rotation across two chains", () => {
  const stops: (() => Promise<void>)[] = [];
  const operators = new Map<string, Operator>();
  let home: Chain;
  let remote: Chain;
  let peers: StorePeer[];

  before(async () => {
    const source = buildArtifacts(resolve((await artifacts.getBuildInfoPaths())[0] ?? "", "../.."));
    const [homeNode, remoteNode] = await Promise.all([connect(31_337), connect(31_338)]);
    const optionsOf = (
      { provider }: typeof homeNode,
      parameters: DeploymentOptions["parameters"],
    ): DeploymentOptions => ({
      signer: new NonceManager(accountOf(0).connect(provider)),
      parameters,
      deploymentStore: memoryDeploymentStore(),
      artifacts: source,
    });
    const holders = { multisig: accountOf(1).address, guardian: accountOf(2).address };
    const genesisOperators = { operators: NAMES.map((_, index) => accountOf(OPERATOR + index).address) };
    const homeOptions = optionsOf(
      homeNode,
      localParameters({ chainId: 31_337n, ...holders, genesis: genesisOperators }),
    );
    const atHome = await deployChain(homeOptions);
    const registry = atHome.validatorRegistry;
    if (registry === undefined) throw new Error("no registry");
    for (const [index, name] of NAMES.entries()) {
      const operator = accountOf(OPERATOR + index).connect(homeNode.provider);
      await registerOperator(atHome, { operator, attester: walletOf(name), publicUrl: `http://${name}.example` });
    }
    const epoch = await publishEpoch(registry, accountOf(0).connect(homeNode.provider));
    const genesis = await genesisOf(epoch, remoteNode.provider);
    const remoteOptions = optionsOf(remoteNode, localParameters({ chainId: 31_338n, ...holders, genesis }));
    const atRemote = await deployChain(remoteOptions);
    const [here, there] = await Promise.all([atHome.gateway.getAddress(), atRemote.gateway.getAddress()]);
    await openLane(
      { ...homeOptions, signer: new NonceManager(accountOf(0).connect(homeNode.provider)) },
      { chainId: 31_338n, gateway: there, limits: LOCAL_LANE_LIMITS },
    );
    await openLane(remoteOptions, { chainId: 31_337n, gateway: here, limits: LOCAL_LANE_LIMITS });
    home = { ...homeNode, deployment: atHome, gateway: here };
    remote = { ...remoteNode, deployment: atRemote, gateway: there };
    peers = NAMES.map((name) => peerOf(name));
  });

  after(async () => {
    for (const operator of operators.values()) await operator.close();
    for (const stop of stops) await stop();
  });

  async function connect(chainId: number): Promise<Pick<Chain, "node" | "provider" | "endpoint">> {
    const node = await startHardhatNode({ chainId });
    const provider = providerAt(node.url, chainId);
    const endpoint = await FaultyEndpoint.before(node.url);
    stops.push(async () => {
      provider.destroy();
      await endpoint.stop();
      await node.stop();
    });
    return { node, provider, endpoint };
  }

  function registryOf(): NonNullable<Deployment["validatorRegistry"]> {
    const { validatorRegistry } = home.deployment;
    if (validatorRegistry === undefined) throw new Error("no registry");
    return validatorRegistry;
  }

  const lane = (): LaneEnds => ({
    sourceChainId: 31_337n,
    sourceGateway: home.gateway,
    targetChainId: 31_338n,
    targetGateway: remote.gateway,
  });
  const lanes = () => [lane(), opposite(lane())];

  /** The relayer of an operator, with its current key; unreachable while it does not run. */
  function peerOf(name: string): StorePeer {
    return new StorePeer(name, lanes(), () => {
      const operator = operators.get(name);
      if (operator === undefined) throw new Error(`${name} is gone`);
      return operator.store;
    });
  }

  /** Runs the relayer of one of the four operators with a key of this name. */
  async function start(name: string, key: string, rotationStaggerMs: number, nextSigner?: RemoteKey): Promise<void> {
    const operator = new Operator(name, key);
    operator.nextSigner = nextSigner;
    operators.set(name, operator);
    await operator.open();
    const sender = accountOf(SENDER + NAMES.indexOf(name));
    const access = ({ endpoint, node }: Chain): CassiniChain => accessTo(endpoint.url, node.chainId, operator, sender);
    const registry = await registryOf().getAddress();
    await operator.start(
      {
        lanes: lanes(),
        chains: new Map([
          [31_337n, access(home)],
          [31_338n, access(remote)],
        ]),
        peers: () => peers.filter(({ publicUrl }) => publicUrl !== name),
        authority: { chainId: 31_337n, gateway: home.gateway, registry },
      },
      { rotationStaggerMs },
    );
  }

  /** Removes an operator's machine, with its key and its store. */
  async function lose(name: string): Promise<void> {
    const operator = operators.get(name);
    operators.delete(name);
    await operator?.close();
  }

  async function setSigner(name: string, key: string): Promise<void> {
    const operator = accountOf(OPERATOR + NAMES.indexOf(name));
    const registry = registryOf();
    const { address, privateKey } = walletOf(key);
    const digest = await registry.signerClaimDigest(operator.address, address);
    const proof = new SigningKey(privateKey).sign(digest).compactSerialized;
    const sent = await registry.connect(operator.connect(home.provider)).setSigner(address, proof);
    await mined(sent);
  }

  async function pass(chain: Chain, seconds: number): Promise<void> {
    await chain.provider.send("evm_increaseTime", [seconds]);
    await chain.provider.send("evm_mine", []);
  }

  const epochOf = ({ deployment }: Chain): Promise<bigint> => deployment.gateway.currentEpoch();

  async function signersAt(chain: Chain): Promise<readonly string[]> {
    return [...(await chain.deployment.gateway.signersOf(await epochOf(chain)))];
  }

  const setOf = (...keys: readonly string[]): readonly string[] => keys.map((key) => walletOf(key).address);

  const explain = (): string => [...operators.values()].join("\n");

  async function untilEpoch(chain: Chain, epoch: bigint): Promise<void> {
    await until(`the chain reaches epoch ${epoch}`, async () => (await epochOf(chain)) >= epoch, {
      ...LONG_WAIT,
      details: explain,
    });
    expect(await epochOf(chain)).to.equal(epoch);
  }

  /** Sends one message each way, and waits until both are executed and acknowledged. */
  async function expectLanesWork(): Promise<void> {
    for (const [from, to] of [
      [home, remote],
      [remote, home],
    ] as const) {
      const { gateway } = from.deployment;
      const sent = await gateway
        .connect(accountOf(1).connect(from.provider))
        .sendMessage(interoperableAddress(BigInt(to.node.chainId), NOBODY), "0x1234", []);
      await mined(sent);
    }
    const state = async (from: Chain, to: Chain) => {
      const { outSeq, ackSeq } = await from.deployment.gateway.laneState(to.node.chainId);
      return { outSeq, ackSeq, inSeq: (await to.deployment.gateway.laneState(from.node.chainId)).inSeq };
    };
    const through = async (from: Chain, to: Chain): Promise<boolean> => {
      const { outSeq, ackSeq, inSeq } = await state(from, to);
      return inSeq === outSeq && ackSeq === outSeq;
    };
    await until(
      "the messages of both chains are delivered",
      async () => (await through(home, remote)) && (await through(remote, home)),
      { ...LONG_WAIT, details: explain },
    );
  }

  /** Transactions that called this function, including reverted ones. */
  async function callsOf(chain: Chain, to: string, selector: string | undefined): Promise<number> {
    let count = 0;
    for (let number = await chain.provider.getBlockNumber(); number > 0; number--) {
      const block = await chain.provider.getBlock(number, true);
      const calls = block?.prefetchedTransactions ?? [];
      count += calls.filter((call) => call.to === to && call.data.slice(0, 10) === selector).length;
    }
    return count;
  }

  it("publishes a changed signer set in one transaction and installs it on the remote chain in one transaction", async () => {
    // Only the first in line has its turn in time.
    const signer = await startRemoteSigner(walletOf("dave2"));
    stops.push(signer.stop);
    for (const name of NAMES) await start(name, name, NEVER_MS, name === "dave" ? signer.key : undefined);
    await expectLanesWork();
    await setSigner("dave", "dave2");
    await Promise.all([pass(home, CHANGE), pass(remote, CHANGE)]);
    await untilEpoch(home, 2n);
    await untilEpoch(remote, 2n);
    for (const chain of [home, remote]) {
      expect(await signersAt(chain)).to.have.members(setOf("alice", "bob", "carol", "dave2"));
    }
    const registry = await registryOf().getAddress();
    // The first epoch was published by the deployment.
    expect(await callsOf(home, registry, VALIDATOR_REGISTRY.getFunction("publishEpoch").selector)).to.equal(2);
    expect(await callsOf(remote, remote.gateway, GATEWAY.getFunction("rotate").selector)).to.equal(1);
  });

  it("starts signing with its new key in a remote signer without a restart, so messages are delivered while another validator is offline", async () => {
    await lose("alice");
    await expectLanesWork();
  });

  it("delivers messages after a restart with the new signing key, while one other validator is offline", async () => {
    for (const name of NAMES) await lose(name);
    for (const name of ["bob", "carol", "dave"]) await start(name, name === "dave" ? "dave2" : name, 200);
    await expectLanesWork();
    await start("alice", "alice", 200);
  });

  it("renews an unchanged signer set on both chains before it expires", async () => {
    const [validUntil] = await registryOf().epochRecord(2n);
    await Promise.all([pass(home, 301), pass(remote, 301)]);
    await untilEpoch(home, 3n);
    await untilEpoch(remote, 3n);
    for (const chain of [home, remote]) {
      expect(await signersAt(chain)).to.have.members(setOf("alice", "bob", "carol", "dave2"));
      expect(await chain.deployment.gateway.epochValidUntil(3n)).to.be.greaterThan(validUntil);
    }
    await expectLanesWork();
  });

  it("updates a gateway that missed two rotations, using stored rotation signatures from keys that have since been lost", async () => {
    remote.endpoint.set({ kind: "status", status: 503 });
    await lose("carol");
    await setSigner("carol", "carol2");
    await start("carol", "carol2", 200);
    await pass(home, CHANGE);
    await untilEpoch(home, 4n);
    // Bob's address is needed later, when he has another key and his machine is gone.
    const bob = walletOf("bob").address;
    const kept = async (name: string): Promise<boolean> => {
      const target = { chainId: 31_338n, gateway: await remote.deployment.gateway.getAddress() };
      const known = await operators.get(name)?.store.attestations.rotations(target, 3n, { own: false, limit: 64 });
      return (known ?? []).some(({ rotation, signer }) => rotation.epoch === 4n && signer === bob);
    };
    await until(
      "the other operators have stored Bob's signature of epoch 4",
      async () => (await kept("alice")) && (await kept("carol")) && (await kept("dave")),
      { ...LONG_WAIT, details: explain },
    );
    await lose("bob");
    await setSigner("bob", "bob2");
    await start("bob", "bob2", 200);
    await pass(home, CHANGE);
    await untilEpoch(home, 5n);
    expect(await epochOf(remote)).to.equal(3n);

    remote.endpoint.set();
    await pass(remote, 2 * CHANGE);
    // Only alice and dave are left of the set of epoch 3: no other signer signed epoch 5.
    await until("the remote chain is at epoch 4", async () => (await epochOf(remote)) === 4n, {
      ...LONG_WAIT,
      details: explain,
    });
    await pass(remote, ROTATION);
    await untilEpoch(remote, 5n);
    expect(await signersAt(remote)).to.have.members(setOf("alice", "bob2", "carol2", "dave2"));
    await expectLanesWork();
  });

  it("reports SET_EXPIRED if the remote gateway's signer set expired before it could be rotated", async () => {
    const ended = () =>
      [...operators.values()].flatMap(({ events }) =>
        events.filter((event) => event.kind === "rotation_stuck" && event.reason === "SET_EXPIRED"),
      );
    remote.endpoint.set({ kind: "status", status: 503 });
    await Promise.all([pass(home, 8 * DAY), pass(remote, 8 * DAY)]);
    await untilEpoch(home, 6n);
    remote.endpoint.set();
    await until("an operator reports that the remote chain's signer set has expired", () => ended().length > 0, {
      ...LONG_WAIT,
      details: explain,
    });
    expect(ended()[0]).to.include({ epoch: 5n });
    expect(await epochOf(remote)).to.equal(5n);
  });
});
