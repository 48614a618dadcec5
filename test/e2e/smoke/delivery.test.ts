import { expect } from "chai";
import { opposite } from "../../../relayer/cassini/lane";
import type { CassiniChain } from "../../../relayer/cassini/cassiniRun";
import { EndpointQuorum } from "../../../runtime/chain/endpointQuorum";
import { SimpleTxManager } from "../../../runtime/txManager/simpleTxManager";
import { RelayerError } from "../../../runtime/errors";
import { FaultyEndpoint, type Fault } from "../../support/endpoints/faultyEndpoint";
import { startAnvil, startHardhatNode } from "../../../devnet/nodes/nodes";
import { Operator, StorePeer, epochOf, realClock } from "../../support/scenes/operators";
import { accountOf } from "../../support/localAccounts";
import { RealChain, laneBetween } from "../../relayer/cassini/support/realChains";
import { LONG_WAIT, until } from "../../support/until";

const NAMES = ["alice", "bob", "carol", "dave"];
/** Time limit of a wait; generous, for a busy machine. */
const TIMEOUT_MS = 240_000;
const REVERT = 1;
const FAILED_FINAL = 4n;
const SUCCEEDED = 2n;

/** A pseudorandom sequence of numbers below one, the same in every run. */
function seeded(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
    return state / 2_147_483_648;
  };
}

describe("Relayer messaging (runCassini): end to end between an Anvil and a Hardhat chain", function () {
  this.timeout(4 * TIMEOUT_MS);
  let home: RealChain;
  let remote: RealChain;
  let endpoints: FaultyEndpoint[];
  let operators: Operator[];
  let peers: StorePeer[];

  before(async () => {
    const now = BigInt(Math.floor(Date.now() / 1000));
    const genesis = epochOf(1n, NAMES, now + 6n * 86_400n);
    const nodes = [startAnvil({ chainId: 31337, args: ["--order", "fifo"] }), startHardhatNode({ chainId: 31338 })];
    const [anvil, hardhatNode] = await Promise.all(nodes);
    if (anvil === undefined || hardhatNode === undefined) throw new Error("a node is missing");
    [home, remote] = await Promise.all([
      RealChain.deploy(anvil, genesis, { isHome: true }),
      RealChain.deploy(hardhatNode, genesis),
    ]);
    await Promise.all([home.openLane(remote), remote.openLane(home)]);
    endpoints = await Promise.all([FaultyEndpoint.before(anvil.url), FaultyEndpoint.before(anvil.url)]);
    operators = NAMES.map((name) => new Operator(name));
    await Promise.all(operators.map((operator) => operator.open()));
    peers = operators.map((operator) => new StorePeer(operator.name, lanes(), () => operator.store));
    await Promise.all(operators.map((operator) => start(operator)));
  });

  after(async () => {
    await Promise.all(operators?.map((operator) => operator.close()) ?? []);
    await Promise.all(endpoints?.map((endpoint) => endpoint.stop()) ?? []);
    await Promise.all([home?.stop(), remote?.stop()]);
  });

  const lanes = () => [laneBetween(home, remote), opposite(laneBetween(home, remote))];

  /** Alice reads the first chain through two endpoints that may be faulty; the others read it directly. */
  function chainsOf(operator: Operator): ReadonlyMap<bigint, CassiniChain> {
    const index = NAMES.indexOf(operator.name);
    const access = (chain: RealChain): CassiniChain => {
      const faulty = chain === home && operator.name === "alice" && endpoints !== undefined;
      const urls = faulty ? endpoints.map(({ url }) => url) : [chain.node.url];
      const common = { chainId: chain.chainId, endpoints: urls, timeoutMs: 1_000 };
      return {
        reader: new EndpointQuorum({ ...common, quorum: urls.length, finality: "latest" }),
        txManager: new SimpleTxManager({
          ...common,
          endpoints: [chain.node.url],
          signer: accountOf(5 + index),
          store: operator.store.transactions,
          clock: realClock,
          fees: { maxGasPrice: 100_000_000_000n },
          pollMs: 50,
        }),
        startBlock: 0n,
        pollMs: 100,
        payout: accountOf(5 + index).address,
      };
    };
    return new Map([
      [home.chainId, access(home)],
      [remote.chainId, access(remote)],
    ]);
  }

  async function start(operator: Operator): Promise<void> {
    await operator.start({
      lanes: lanes(),
      chains: chainsOf(operator),
      peers: () => peers.filter(({ publicUrl }) => publicUrl !== operator.name),
      authority: { chainId: home.chainId, gateway: home.addresses.gateway },
    });
  }

  function explain(): string {
    return operators
      .map(({ name, events }) => {
        const counts = new Map<string, number>();
        for (const event of events.slice(-400)) {
          const what =
            event.kind === "failed"
              ? `failed ${event.part}: ${String(event.error)}`
              : event.kind === "logs_rejected"
                ? `logs_rejected ${JSON.stringify(event.disagreement, (_, value: unknown) => (typeof value === "bigint" ? `${value}` : value))}`
                : event.kind;
          counts.set(what, (counts.get(what) ?? 0) + 1);
        }
        return `${name}: ${[...counts].map(([what, count]) => `${what} ${count}`).join(", ")}`;
      })
      .join("\n");
  }

  /** Waits until an operator signed the first chain's present state: its later signatures are of later blocks. */
  async function untilSigned({ events }: Operator): Promise<void> {
    const { outSeq, inSeq } = await home.lane(remote);
    const upToDate = (): boolean =>
      events.some(
        (event) =>
          event.kind === "signed" &&
          event.lane.sourceChainId === home.chainId &&
          event.header.toSeq === outSeq &&
          event.header.ackSeq === inSeq,
      );
    await until("the operator signs the home chain's current state", upToDate, { ...LONG_WAIT, details: explain });
  }

  async function untilRelayed(): Promise<void> {
    const through = async (from: RealChain, to: RealChain): Promise<boolean> => {
      const sent = await from.lane(to);
      return sent.ackSeq === sent.outSeq && (await to.lane(from)).inSeq === sent.outSeq;
    };
    await until(
      "all messages are delivered and acknowledged",
      async () => (await through(home, remote)) && (await through(remote, home)),
      { ...LONG_WAIT, details: explain },
    );
  }

  async function expectEachOnce(failed: { readonly [chain: string]: readonly bigint[] } = {}): Promise<void> {
    for (const [from, to, name] of [
      [home, remote, "remote"],
      [remote, home, "home"],
    ] as const) {
      const { outSeq } = await from.lane(to);
      const all = Array.from({ length: Number(outSeq) }, (_, index) => BigInt(index) + 1n);
      expect(await to.received(), name).to.deep.equal(all.filter((seq) => !failed[name]?.includes(seq)));
    }
  }

  it("delivers messages in both directions exactly once and acknowledges them", async () => {
    await Promise.all([home.send(remote, 5), remote.send(home, 3)]);
    await untilRelayed();
    await expectEachOnce();
    expect(await home.statusOf(remote, 5n)).to.equal(SUCCEEDED);
    expect(await remote.statusOf(home, 3n)).to.equal(SUCCEEDED);
  });

  it("sets the status of a failed reclaimable message to FailedFinal on the source chain", async () => {
    await home.send(remote, 1, { behaviour: REVERT, reclaimable: true });
    await untilRelayed();
    expect(await home.statusOf(remote, 6n)).to.equal(FAILED_FINAL);
    await expectEachOnce({ remote: [6n] });
  });

  it("signs lane headers if one RPC endpoint serves no logs and the other serves no proofs", async () => {
    const [alice] = operators as [Operator];
    const noLogs: Fault = { kind: "error", method: "eth_getLogs", code: -32_005, message: "limit exceeded" };
    for (const [first, second] of [endpoints, endpoints.toReversed()]) {
      first?.set(noLogs);
      second?.set({ kind: "noProofs" });
      await home.send(remote, 2);
      await untilSigned(alice);
    }
    for (const endpoint of endpoints) endpoint.set();
    await untilRelayed();
  });

  const faults: readonly (readonly [string, Fault])[] = [
    ["returns forged block headers", { kind: "forgedHeader" }],
    ["returns invalid proofs", { kind: "wrongProof" }],
    ["returns partial logs", { kind: "partialLogs" }],
    ["has pruned its logs", { kind: "prunedLogs" }],
    ["times out", { kind: "hang" }],
    ["lags 50 blocks behind", { kind: "lag", blocks: 50 }],
  ];
  for (const [title, fault] of faults) {
    it(`signs no lane header while every RPC endpoint ${title}, and resumes signing afterward`, async () => {
      const [alice] = operators as [Operator];
      await untilSigned(alice);
      for (const endpoint of endpoints) endpoint.set(fault);
      const before = alice.events.length;
      await home.send(remote, 2);
      const { outSeq } = await home.lane(remote);
      // The other three continue without it.
      await until(
        "the remote chain has received all messages",
        async () => (await remote.lane(home)).inSeq === outSeq,
        { ...LONG_WAIT, details: explain },
      );
      const signedThere = alice.events
        .slice(before)
        .filter((event) => event.kind === "signed" && event.lane.sourceChainId === home.chainId);
      expect(signedThere).to.deep.equal([]);
      if (fault.kind !== "lag") {
        const said = (): boolean =>
          alice.events.slice(before).some((event) => event.kind === "failed" && event.error instanceof RelayerError);
        await until("Alice reports the endpoint's fault", said, { ...LONG_WAIT, details: explain });
      }
      for (const endpoint of endpoints) endpoint.set();
      if (fault.kind === "forgedHeader") {
        // The endpoints agreed on a block that is not final: the lane stops until the operator has checked.
        await alice.stop();
        await start(alice);
      }
      await untilRelayed();
      await untilSigned(alice);
    });
  }

  it("delivers every message exactly once when all four relayers are restarted in random order [CASSINI-5]", async () => {
    const random = seeded(7);
    for (let round = 0; round < 3; round++) {
      const order = [...operators].sort(() => random() - 0.5);
      await Promise.all([home.send(remote, 7), remote.send(home, 4)]);
      for (const operator of order) await operator.stop();
      for (const operator of order) await start(operator);
    }
    await untilRelayed();
    await expectEachOnce({ remote: [6n] });
  });

  it("keeps delivering messages while a lost signing key is replaced by a signer set rotation", async () => {
    await operators[3]?.close();
    const successor = new Operator("dave", "dave's new key");
    operators[3] = successor;
    await successor.open();
    const now = BigInt(Math.floor(Date.now() / 1000));
    await home.setEpoch(epochOf(2n, ["alice", "bob", "carol", "dave's new key"], now + 6n * 86_400n));
    await start(successor);
    await Promise.all([home.send(remote, 2), remote.send(home, 2)]);
    await until(
      "the remote chain is at epoch 2",
      async () => (await remote.gateway.getFunction("currentEpoch")()) === 2n,
      { ...LONG_WAIT, details: explain },
    );
    await untilRelayed();
    await operators[0]?.stop();
    await Promise.all([home.send(remote, 2), remote.send(home, 2)]);
    await untilRelayed();
    await expectEachOnce({ remote: [6n] });
  });
});
