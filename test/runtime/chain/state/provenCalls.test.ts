import { expect } from "chai";
import { ZeroHash, getBytes, keccak256, toBeHex } from "ethers";
import type { ProvenAccount } from "../../../../protocol/proofs/accountProof";
import type { VerifiedBlock } from "../../../../runtime/ports";
import { EndpointPool } from "../../../../runtime/chain/endpoints/endpointPool";
import { ProvenCalls } from "../../../../runtime/chain/state/provenCalls";
import { StateProofs } from "../../../../runtime/chain/state/stateProofs";
import { collectGarbage } from "../../../support/collectGarbage";

const CHAIN_ID = 56n;
const CONTRACT = "0x0000000000000000000000000000000000ca11ed";
// Returns slot 7.
const CODE = "0x6007545f5260205ff3";
const REVERTING_CODE = "0x5f5ffd";

/** A contract whose slots hold a tenth of the block's number. Each execution loads its code. */
class CountingProofs extends StateProofs {
  loads = 0;

  constructor() {
    super(CHAIN_ID, new EndpointPool({ chainId: CHAIN_ID, endpoints: ["http://127.0.0.1:9"] }), undefined);
  }

  override async account(_account: string, slots: readonly string[], block: VerifiedBlock): Promise<ProvenAccount> {
    return {
      nonce: 1n,
      balance: 0n,
      codeHash: keccak256(CODE),
      storageRoot: ZeroHash,
      values: slots.map(() => block.number / 10n),
    };
  }

  override async code(): Promise<Uint8Array> {
    this.loads += 1;
    return getBytes(CODE);
  }
}

describe("ProvenCalls", () => {
  it("re-executes a call in a later block only if the storage that it reads has changed", async () => {
    const proofs = new CountingProofs();
    const calls = new ProvenCalls(CHAIN_ID, proofs);
    const found: (readonly [response: bigint, isExecuted: boolean])[] = [];
    for (const number of [10n, 11n, 20n, 21n]) {
      const block = { number, timestamp: number, hash: ZeroHash, parentHash: ZeroHash, stateRoot: ZeroHash };
      const { loads } = proofs;
      const response = await calls.call(CONTRACT, "0x", block, new AbortController().signal);
      found.push([BigInt(response), proofs.loads > loads]);
    }
    expect(found).to.deep.equal([
      [1n, true],
      [1n, false],
      [2n, true],
      [2n, false],
    ]);
  });

  it("retains neither the EVM nor the block of a call that has returned, reverted or failed", async () => {
    const proofs = new CountingProofs();
    const calls = new ProvenCalls(CHAIN_ID, proofs);
    const blocks: WeakRef<VerifiedBlock>[] = [];
    const call = (number: bigint): Promise<unknown> => {
      const block = { number, timestamp: number, hash: ZeroHash, parentHash: ZeroHash, stateRoot: ZeroHash };
      blocks.push(new WeakRef(block));
      return calls.call(CONTRACT, "0x", block, new AbortController().signal).catch((error: Error) => error.name);
    };
    expect(await call(10n)).to.equal(toBeHex(1, 32));
    proofs.code = async () => getBytes(REVERTING_CODE);
    expect(await call(20n)).to.equal("ContractRevert");
    proofs.code = () => Promise.reject(new RangeError("no endpoint has the code"));
    expect(await call(30n)).to.equal("RangeError");
    await collectGarbage();
    expect(blocks.map((block) => block.deref())).to.deep.equal([undefined, undefined, undefined]);
  });
});
