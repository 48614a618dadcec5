import { expect } from "chai";
import { Wallet, concat, id, toBeHex } from "ethers";
import { QUORUM_SLOT, epochSlot } from "../../../../protocol/crosschain/laneStorage";
import { sortSigners } from "../../../../protocol/crosschain/quorum";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import { RelayerError } from "../../../../runtime/errors";
import type { VerifiedBlock } from "../../../../runtime/ports";
import { startInProcessNode, type InProcessNode } from "../../../support/endpoints/inProcessNode";

const GATEWAY = `0x${"aa".repeat(20)}`;
const SET = `0x${"5e".repeat(20)}`;
const SIGNERS = sortSigners(["a", "b", "c", "d"].map((name) => new Wallet(id(name)).address));

describe("EndpointQuorum.currentEpoch", () => {
  let node: InProcessNode;
  let reader: EndpointQuorum;
  const { signal } = new AbortController();

  const latest = async (): Promise<VerifiedBlock> => {
    await node.rpc("evm_mine");
    return reader.finalized(signal);
  };

  before(async () => {
    node = await startInProcessNode({ chainId: 31337 });
    reader = new EndpointQuorum({ chainId: 31337n, endpoints: [node.url], quorum: 1, finality: "latest" });
    await node.rpc("hardhat_setCode", [GATEWAY, "0x00"]);
    await node.rpc("hardhat_setNonce", [GATEWAY, "0x1"]);
  });

  after(async () => {
    await node.stop();
  });

  it("returns epoch 0 and no signers if the gateway has no signer set", async () => {
    expect(await reader.currentEpoch(GATEWAY, await latest(), signal)).to.deep.equal({
      epoch: 0n,
      validUntil: 0n,
      signers: [],
    });
  });

  it("returns the gateway's current epoch, expiry and signer set from state proofs", async () => {
    const previous = 1n << 64n;
    const elected = 7n << 192n;
    await node.rpc("hardhat_setStorageAt", [GATEWAY, QUORUM_SLOT, toBeHex(elected | previous | 7n, 32)]);
    await node.rpc("hardhat_setStorageAt", [GATEWAY, epochSlot(7n), toBeHex((99n << 160n) | BigInt(SET), 32)]);
    await node.rpc("hardhat_setCode", [SET, concat(["0x00", ...SIGNERS])]);
    expect(await reader.currentEpoch(GATEWAY, await latest(), signal)).to.deep.equal({
      epoch: 7n,
      validUntil: 99n,
      signers: SIGNERS,
    });
  });

  it("throws PROOF_INVALID if the signer set does not match the block's state", async () => {
    const block = await latest();
    await node.rpc("hardhat_setCode", [SET, concat(["0x00", ...SIGNERS.slice(1)])]);
    const error = (await reader.currentEpoch(GATEWAY, block, signal).catch((reason: unknown) => reason)) as unknown;
    expect(error).to.be.instanceOf(RelayerError);
    expect((error as RelayerError).code).to.equal("PROOF_INVALID");
  });
});
