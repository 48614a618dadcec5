import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { withGasMargin } from "../../../protocol/gasMargin";
import { RollupClient } from "../../../sdk/layer2/rollupClient";
import type { LeafEvidence } from "../../../sdk/layer2/sequencerApi";
import { GAS_ESTIMATE, browserProvider, gasLimitOf } from "../chainSupport";

const EVIDENCE: LeafEvidence = {
  hash: ZeroHash,
  index: 1,
  leaf: "0x",
  siblings: [],
  batch: {
    number: 0n,
    parent: ZeroHash,
    state: { root: ZeroHash, nextLeaf: 2, queue: 0n, work: 0n },
    time: 0n,
    queueTime: 0n,
    postedAt: 0n,
    blockNumber: 0n,
    poster: ZeroAddress,
    mode: 0,
    segments: 0,
    data: ZeroHash,
  },
};

describe("RollupClient", () => {
  const newClient = () => new RollupClient({ rollup: ZeroAddress, vault: ZeroAddress }, browserProvider());

  it("leaves gas for each player of a session that it pays out", async () => {
    const player = { balance: EVIDENCE, account: EVIDENCE };
    const players = [player, player, player];
    const gasLimit = await gasLimitOf((signer) => newClient().escapeSession(signer, EVIDENCE, EVIDENCE, players));
    expect(gasLimit).to.equal(withGasMargin(GAS_ESTIMATE, players.length));
  });

  it("leaves gas for the royalty receiver when it claims fees", async () => {
    const gasLimit = await gasLimitOf((signer) => newClient().claimFees(signer, EVIDENCE));
    expect(gasLimit).to.equal(withGasMargin(GAS_ESTIMATE, 1));
  });
});
