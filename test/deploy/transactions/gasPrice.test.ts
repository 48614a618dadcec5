import { expect } from "chai";
import { FeeData, parseUnits, type Provider } from "ethers";
import { feesOf, noMoreThan } from "../../../deploy/transactions/gasPrice";
import { priceOf, type Fees } from "../../../sdk/chain/fees";
import { rejection } from "../../support/expectError";

const gwei = (value: string): bigint => parseUnits(value, "gwei");

/** An endpoint that suggests this: one price, or the most and a tip. */
function suggesting(gasPrice: string, max?: string, tip?: string): Provider {
  const data = new FeeData(gwei(gasPrice), max === undefined ? null : gwei(max), tip === undefined ? null : gwei(tip));
  return { getFeeData: () => Promise.resolve(data) } as unknown as Provider;
}

describe("feesOf and noMoreThan: gas price of deployment transactions", () => {
  it("uses the legacy or EIP-1559 fees that the RPC node suggests", async () => {
    expect(await feesOf(suggesting("3"), 97n)).to.deep.equal({ gasPrice: gwei("3") });
    const fees = await feesOf(suggesting("3", "9", "2"), 5_611n);
    expect(fees).to.deep.equal({ maxFeePerGas: gwei("9"), maxPriorityFeePerGas: gwei("2") });
    expect(priceOf(fees)).to.equal(gwei("9"));
  });

  it("raises the fees to the chain's minimum if the RPC node suggests less", async () => {
    expect(await feesOf(suggesting("0"), 56n)).to.deep.equal({ gasPrice: gwei("0.05") });
    expect(await feesOf(suggesting("0", "0.03", "0.01"), 97n)).to.deep.equal({
      maxFeePerGas: gwei("0.12"),
      maxPriorityFeePerGas: gwei("0.1"),
    });
    expect(await feesOf(suggesting("0"), 5_611n)).to.deep.equal({ gasPrice: 0n });
  });

  it("caps the fees at the gas price that the user agreed to, and throws if the chain requires more", async () => {
    const offer = (fees: Fees): Promise<Fees> => noMoreThan(gwei("5"), () => Promise.resolve(fees))();
    const one = { gasPrice: gwei("5") };
    const two = { maxFeePerGas: gwei("5"), maxPriorityFeePerGas: gwei("1") };
    expect([await offer(one), await offer(two)]).to.deep.equal([one, two]);
    // A base fee of 4 gwei, with room for twice as much.
    expect(await offer({ maxFeePerGas: gwei("9"), maxPriorityFeePerGas: gwei("1") })).to.deep.equal(two);
    for (const more of [
      { gasPrice: gwei("5") + 1n },
      { maxFeePerGas: gwei("9") + 2n, maxPriorityFeePerGas: gwei("1") },
      { maxFeePerGas: gwei("5") + 1n, maxPriorityFeePerGas: gwei("5") + 1n },
    ]) {
      const error = await rejection(offer(more));
      expect(error.key).to.equal("GAS_PRICE");
    }
  });

  it("uses an explicit GAS_PRICE, and rejects one below the chain's minimum", async () => {
    expect(await feesOf(suggesting("3"), 97n, gwei("0.1"))).to.deep.equal({ gasPrice: gwei("0.1") });
    const both = { maxFeePerGas: gwei("0.1"), maxPriorityFeePerGas: gwei("0.1") };
    expect(await feesOf(suggesting("3", "9", "2"), 97n, gwei("0.1"))).to.deep.equal(both);
    const error = await rejection(feesOf(suggesting("3"), 97n, gwei("0.1") - 1n));
    expect(error.key).to.equal("GAS_PRICE");
  });
});
