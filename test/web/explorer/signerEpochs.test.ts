import { expect } from "chai";
import { rotationDigest } from "../../../protocol/crosschain/header";
import { Unavailable, type Prover } from "../../../web/src/features/explorer/proof/proof";
import { followSigners } from "../../../web/src/features/explorer/proof/signerEpochs";
import { signDigest, signerWallets } from "../../support/contracts/crosschain";

const TARGET = { chainId: 31_338n, gateway: `0x${"ca".repeat(20)}` };

describe("followSigners (verifying the current validator signer set from an older, trusted one)", () => {
  it("skips ahead through epochs by binary search, and accepts a newer set only if two thirds of the trusted set signed it", async () => {
    const wallets = signerWallets(14);
    const setOf = (epoch: number) => wallets.slice(epoch - 1, epoch + 5).map(({ address }) => address.toLowerCase());
    const asked: number[] = [];
    const serving = (signing: number): Pick<Prover, "ask"> => ({
      async ask(path: string) {
        const epoch = Number(path.split("/").at(-1));
        asked.push(epoch);
        const digest = rotationDigest({ epoch: BigInt(epoch), validUntil: 1n, signers: setOf(epoch) }, TARGET);
        return {
          epoch,
          validUntil: 1,
          signers: setOf(epoch),
          signatures: wallets.slice(epoch - 1, epoch - 1 + signing).map((wallet) => signDigest(wallet, digest)),
        };
      },
    });
    const from = { epoch: 1, signers: setOf(1) };
    expect(await followSigners(serving(6), TARGET, from, 9)).to.deep.equal({
      epoch: 9,
      signers: setOf(9),
      jumps: 5,
    });
    expect(asked.slice(0, 4)).to.deep.equal([9, 5, 3, 9]);
    expect(await followSigners(serving(3), TARGET, from, 9).catch((error: unknown) => error)).to.be.instanceOf(
      Unavailable,
    );
  });
});
