import { expect } from "chai";
import { Wallet, hexlify, id } from "ethers";
import * as fc from "fast-check";
import { signAttempt } from "../../../runtime/txManager/envelope";
import { EMPTY_BLOB } from "../../../runtime/txManager/sidecar";
import { versionedHash } from "../../../protocol/layer2/batches/versionedHash";
import { operationCount } from "../../support/operationCount";

const wallet = new Wallet(id("sender"));
const { signal } = new AbortController();
const upTo = (bits: bigint) => fc.bigInt({ min: 0n, max: 2n ** bits });
const calls = fc.record({
  chainId: upTo(40n).map((number) => number + 1n),
  nonce: upTo(9n),
  gasLimit: upTo(24n),
  to: fc.uint8Array({ minLength: 20, maxLength: 20 }).map((bytes) => hexlify(bytes)),
  data: fc.uint8Array({ maxLength: 300, size: "max" }).map((bytes) => hexlify(bytes)),
});

describe("signAttempt", () => {
  for (const type of [0, 2, 3]) {
    it(`produces the same bytes as ethers for a signed transaction of type ${type}`, () =>
      fc.assert(
        fc.property(calls, upTo(40n), upTo(40n), async (call, tip, base) => {
          const prices = {
            maxFeePerGas: tip + base,
            maxPriorityFeePerGas: tip,
            ...(type === 3 && { maxFeePerBlobGas: base }),
          };
          const expected = await wallet.signTransaction({
            ...call,
            type,
            nonce: Number(call.nonce),
            ...(type === 0 ? { gasPrice: tip + base } : prices),
            ...(type === 3 && { blobVersionedHashes: [versionedHash(EMPTY_BLOB.commitment)] }),
          });
          const row = { ...call, key: "call", sender: wallet.address, blobs: [EMPTY_BLOB] };
          expect(await signAttempt(wallet, row, "call", { ...prices, legacy: type === 0 }, signal)).to.equal(expected);
        }),
        { numRuns: operationCount(100) },
      ));
  }
});
