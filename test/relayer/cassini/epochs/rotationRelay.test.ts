import { expect } from "chai";
import type { LaneEnds } from "../../../../protocol/crosschain/hashChain";
import { ContractRevert } from "../../../../runtime/errors";
import { AuthorityEpochs } from "../../../../relayer/cassini/epochs/authorityEpochs";
import { RotationRelay } from "../../../../relayer/cassini/epochs/rotationRelay";
import type { CassiniEvent } from "../../../../relayer/cassini/cassiniEvents";
import { SignerSets } from "../../../../relayer/cassini/signerSets";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { Store } from "../../../../relayer/store/store";
import { FakeChain } from "../support/fakeChain";
import { FakeHome, HandClock } from "../support/fakeHome";
import { attestationSigner, epochOf, walletOf } from "../../../support/scenes/operators";

const NAMES = ["alice", "bob", "carol", "dave"];
const LANE: LaneEnds = {
  sourceChainId: 31_338n,
  sourceGateway: "0x00000000000000000000000000000000000B0b01",
  targetChainId: 31_337n,
  targetGateway: "0x00000000000000000000000000000000000A11cE",
};
const { signal } = new AbortController();

describe("RotationRelay", () => {
  let store: Store;
  let clock: HandClock;
  let chain: FakeChain;
  let relay: RotationRelay;
  let events: CassiniEvent[];

  beforeEach(async () => {
    store = await Store.open({ sqlite: ":memory:" });
    clock = new HandClock();
    events = [];
    const home = new FakeHome(epochOf(2n, NAMES));
    chain = new FakeChain(LANE, epochOf(1n, NAMES));
    const gateway = { chainId: chain.chainId, gateway: chain.gateway };
    for (const name of NAMES) await store.attestations.signRotation(gateway, home.epoch, attestationSigner(name));
    const authority = { chainId: home.chainId, gateway: LANE.targetGateway };
    const sets = new SignerSets(new Map([[chain.chainId, chain]]), clock);
    relay = new RotationRelay(gateway, {
      store,
      sets,
      clock,
      reader: chain,
      emit: (event) => void events.push(event),
      staggerMs: 0,
      epochs: new AuthorityEpochs(authority, home, sets),
      txManager: chain.txManager(walletOf("alice sends").address),
      operator: walletOf("alice").address,
    });
  });
  afterEach(() => store.close());

  it("reports once that it is stuck if the gateway's signer set has expired", async () => {
    chain.estimateGas = async () => {
      throw new ContractRevert(GATEWAY.dynamic.encodeErrorResult("EpochNotAccepted", [1n, 5n, 9n]), "expired");
    };
    await relay.step([], signal);
    await relay.step([], signal);
    expect(events).to.have.length(1);
    expect(events[0]).to.include({ kind: "rotation_stuck", reason: "SET_EXPIRED", epoch: 1n });
    expect(chain.transactions).to.equal(0);
  });

  it("retries the rotation within ten minutes, even if an RPC endpoint returned RotationTooEarly with a far-future time", async () => {
    const estimateGas = chain.estimateGas.bind(chain);
    chain.estimateGas = async () => {
      throw new ContractRevert(GATEWAY.dynamic.encodeErrorResult("RotationTooEarly", [0n, 2n ** 60n]), "too early");
    };
    await relay.step([], signal);
    chain.estimateGas = estimateGas;
    await relay.step([], signal);
    expect(chain.state.epoch).to.equal(1n);
    clock.time += 600_000;
    await relay.step([], signal);
    expect(chain.state.epoch).to.equal(2n);
  });
});
