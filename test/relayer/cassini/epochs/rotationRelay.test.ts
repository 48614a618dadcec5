import { expect } from "chai";
import type { LaneEnds } from "../../../../protocol/crosschain/hashChain";
import { ContractRevert } from "../../../../runtime/errors";
import { AuthorityEpochs } from "../../../../relayer/cassini/epochs/authorityEpochs";
import { RotationRelay } from "../../../../relayer/cassini/epochs/rotationRelay";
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
  beforeEach(async () => {
    store = await Store.open({ sqlite: ":memory:" });
  });
  afterEach(() => store.close());

  it("rotates the gateway within ten minutes, for however long endpoints said that it takes no rotation", async () => {
    const clock = new HandClock();
    const home = new FakeHome(epochOf(2n, NAMES));
    const chain = new FakeChain(LANE, epochOf(1n, NAMES));
    const gateway = { chainId: chain.chainId, gateway: chain.gateway };
    for (const name of NAMES) await store.attestations.signRotation(gateway, home.epoch, attestationSigner(name));
    const authority = { chainId: home.chainId, gateway: LANE.targetGateway };
    const sets = new SignerSets(new Map([[chain.chainId, chain]]), clock);
    const relay = new RotationRelay(gateway, {
      ...{ store, sets, clock, reader: chain, emit: () => undefined, staggerMs: 0 },
      epochs: new AuthorityEpochs(authority, home, sets),
      txManager: chain.txManager(walletOf("alice sends").address),
      operator: walletOf("alice").address,
    });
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
