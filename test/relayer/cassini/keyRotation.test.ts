import { expect } from "chai";
import type { CassiniChain } from "../../../relayer/cassini/cassiniRun";
import { opposite } from "../../../relayer/cassini/lane";
import { Operator, StorePeer, epochOf, walletOf } from "../../support/scenes/operators";
import { startRemoteSigner, type RemoteSigner } from "../../support/scenes/signerStub";
import { until } from "../../support/until";
import { FakeChain, THERE } from "./support/fakeChain";

const BACK = opposite(THERE);
const LANES = [THERE, BACK];
/** Carol never runs, so every quorum needs the signatures of Alice and Bob. */
const OLD_SET = ["alice", "bob", "carol"];
/** The same signers after Alice has rotated her key. */
const NEW_SET = ["alice's next key", "bob", "carol"];

describe("Relayer with two signing keys during a key rotation", () => {
  let here: FakeChain;
  let there: FakeChain;
  let alice: Operator;
  let bob: Operator;
  let signer: RemoteSigner;
  /** While this is set, no transaction reaches the remote chain. */
  let isCutOff: boolean;

  const details = (): string => `${alice}\n${bob}`;

  function access(chain: FakeChain, { name }: Operator): CassiniChain {
    const txManager = chain.txManager(walletOf(`${name} sends`).address);
    const recover = async (signal: AbortSignal) => (chain === there && isCutOff ? undefined : signal);
    return {
      reader: chain,
      txManager: { ...txManager, recover },
      startBlock: 0n,
      pollMs: 20,
      payout: txManager.address,
    };
  }

  beforeEach(async () => {
    here = new FakeChain(THERE, epochOf(1n, OLD_SET));
    there = new FakeChain(BACK, epochOf(1n, OLD_SET));
    alice = new Operator("alice");
    bob = new Operator("bob");
    isCutOff = false;
    signer = await startRemoteSigner(walletOf("alice's next key"));
    alice.nextSigner = signer.key;
    for (const chain of [here, there]) chain.settle();
    await Promise.all([alice.open(), bob.open()]);
    for (const [operator, other] of [
      [alice, bob],
      [bob, alice],
    ] as const) {
      const peers = [new StorePeer(other.name, LANES, () => other.store)];
      const chains = new Map([here, there].map((chain) => [chain.chainId, access(chain, operator)]));
      const authority = { chainId: here.chainId, gateway: here.gateway };
      await operator.start(
        { lanes: LANES, chains, peers: () => peers, authority },
        { rotationMs: 50, rotationStaggerMs: 20 },
      );
    }
  });
  afterEach(async () => {
    await Promise.all([alice.stop(), bob.stop()]);
    await Promise.all([alice.close(), bob.close(), signer.stop()]);
  });

  function publish(epoch: bigint): void {
    here.rotate(epochOf(epoch, NEW_SET));
    here.settle();
  }

  function send(chain: FakeChain): void {
    chain.send();
    chain.settle();
  }

  /** Returns the epochs of the lane headers that a key has signed. */
  async function epochsOf(key: string, lane = THERE): Promise<readonly bigint[]> {
    const signed = await alice.store.attestations.bySigner(lane, walletOf(key).address, 0n, 100);
    return [...new Set(signed.map(({ header }) => header.epoch))];
  }

  it("signs for each gateway with the key of that gateway's epoch, and uses the old key to catch up a lagging gateway", async () => {
    send(here);
    await until("the first message is acknowledged", () => here.state.knownAck === 1n, { details });
    expect(signer.requests).to.equal(0);

    isCutOff = true;
    publish(2n);
    publish(3n);
    for (const chain of [here, there]) send(chain);
    await until(
      "Alice's next key has signed for epoch 3",
      async () => (await epochsOf("alice's next key")).includes(3n),
      { details },
    );
    await until(
      "Alice's old key has signed the other chain's latest block",
      async () => (await alice.store.attestations.lastBlockOf(BACK, alice.signer.address)) === there.head,
      { details },
    );
    expect([there.state.epoch, await epochsOf("alice's next key", BACK)]).to.deep.equal([1n, []]);

    isCutOff = false;
    await until(
      "the messages of both chains are acknowledged",
      () => here.state.knownAck === 2n && there.state.knownAck === 1n,
      { details },
    );
    expect([there.state.epoch, there.executed, here.executed]).to.deep.equal([3n, [1n, 2n], [1n]]);
    expect([await epochsOf("alice"), await epochsOf("alice", BACK)]).to.deep.equal([[1n], [1n]]);
    expect([await epochsOf("alice's next key"), await epochsOf("alice's next key", BACK)]).to.deep.equal([
      [2n, 3n],
      [3n],
    ]);
  });

  it("keeps signing with one key while the other is unavailable, and catches up afterward", async () => {
    signer.isDown = true;
    publish(2n);
    send(here);
    await until(
      "the other chain is at epoch 2 and the signer is asked repeatedly",
      () => there.state.epoch === 2n && signer.requests > 2,
      { details },
    );
    expect(there.executed).to.deep.equal([]);
    signer.isDown = false;
    await until("the message is acknowledged", () => here.state.knownAck === 1n, { details });
    expect([there.executed, alice.count("signing_rejected")]).to.deep.equal([[1n], 0]);
  });
});
