import { expect } from "chai";
import {
  blobPriceCap,
  bumpedFees,
  marketBlobFees,
  marketFees,
  priceCap,
  raisedFees,
} from "../../../../runtime/txManager/fees/gasPrice";

const policy = { maxGasPrice: 1_000n, minGasPrice: 50n };
const free = { maxGasPrice: 1_000n };
const prices = (baseFee: bigint, gasPrice: bigint, priorityFee: bigint) => ({ baseFee, gasPrice, priorityFee });

describe("marketFees and bumpedFees", () => {
  it("uses a legacy gas price of at least minGasPrice if the base fee is zero", () => {
    expect(marketFees(prices(0n, 10n, 0n), policy)).to.deep.equal({
      legacy: true,
      maxFeePerGas: 50n,
      maxPriorityFeePerGas: 50n,
    });
  });

  it("uses EIP-1559 fees of twice the base fee plus a tip of at least minGasPrice if there is a base fee", () => {
    const fees = { legacy: false, maxFeePerGas: 203n, maxPriorityFeePerGas: 3n };
    expect(marketFees(prices(100n, 103n, 3n), free)).to.deep.equal(fees);
    expect(marketFees(prices(100n, 103n, 3n), policy)).to.include({ maxFeePerGas: 250n, maxPriorityFeePerGas: 50n });
  });

  it("never exceeds the gas price cap", () => {
    expect(marketFees(prices(9_000n, 9_001n, 1n), policy).maxFeePerGas).to.equal(priceCap(policy, "call"));
    expect(marketFees(prices(0n, 9_000n, 0n), policy).maxFeePerGas).to.equal(priceCap(policy, "call"));
  });

  it("bumps fees by at least 12.5%, rounded up, or to the market price if that is higher", () => {
    const market = marketFees(prices(100n, 103n, 3n), free);
    const bumped = bumpedFees({ maxFeePerGas: 201n, maxPriorityFeePerGas: 3n }, market, policy, "call");
    expect(bumped).to.deep.equal({ legacy: false, maxFeePerGas: 227n, maxPriorityFeePerGas: 4n });
    const cheap = bumpedFees({ maxFeePerGas: 100n, maxPriorityFeePerGas: 1n }, market, policy, "call");
    expect(cheap).to.deep.equal({ legacy: false, maxFeePerGas: 203n, maxPriorityFeePerGas: 3n });
  });

  it("allows two more fee bumps for a no-op that cancels a call, after the call itself has reached its price cap", () => {
    const market = marketFees(prices(0n, 9_000n, 0n), policy);
    expect(bumpedFees(market, market, policy, "call")).to.equal(undefined);
    const first = bumpedFees(market, market, policy, "noop");
    const second = first && bumpedFees(first, market, policy, "noop");
    expect(second?.maxFeePerGas).to.be.a("bigint");
    expect(second && bumpedFees(second, market, policy, "noop")).to.equal(undefined);
  });
});

describe("raisedFees: after a node rejects a transaction as underpriced", () => {
  const offered = { maxFeePerGas: 100n, maxPriorityFeePerGas: 100n };
  const legacy = marketFees(prices(0n, 100n, 0n), free);

  it("raises the price to the minimum that the node reports, or else doubles it, up to the cap", () => {
    expect(raisedFees(offered, legacy, free, "call", 300n)?.maxFeePerGas).to.equal(300n);
    expect(raisedFees(offered, legacy, free, "call")?.maxFeePerGas).to.equal(200n);
    expect(raisedFees(offered, legacy, free, "call", 100n)?.maxFeePerGas).to.equal(200n);
    const cap = priceCap(free, "call");
    expect(raisedFees(offered, legacy, free, "call", 9_000n)?.maxFeePerGas).to.equal(cap);
    const highest = { maxFeePerGas: cap, maxPriorityFeePerGas: cap };
    expect(raisedFees(highest, legacy, free, "call", 9_000n)).to.equal(undefined);
  });

  it("adds twice the base fee to the required tip on an EIP-1559 chain", () => {
    const market = marketFees(prices(100n, 103n, 3n), free);
    const previous = { maxFeePerGas: 203n, maxPriorityFeePerGas: 3n };
    const expected = { legacy: false, maxFeePerGas: 240n, maxPriorityFeePerGas: 40n };
    expect(raisedFees(previous, market, free, "call", 40n)).to.deep.equal(expected);
  });

  it("raises the tip to the required minimum even if maxFeePerGas is already at the cap", () => {
    const market = marketFees(prices(600n, 603n, 3n), free);
    const cap = priceCap(free, "call");
    expect(market).to.deep.equal({ legacy: false, maxFeePerGas: cap, maxPriorityFeePerGas: 3n });
    const expected = { legacy: false, maxFeePerGas: cap, maxPriorityFeePerGas: 40n };
    expect(raisedFees(market, market, free, "call", 40n)).to.deep.equal(expected);
    const highest = { maxFeePerGas: cap, maxPriorityFeePerGas: cap };
    expect(raisedFees(highest, market, free, "call", 9_000n)).to.equal(undefined);
  });

  it("doubles the max fee, the tip and the blob fee of a blob transaction", () => {
    const blobs = { maxGasPrice: 1_000n, maxBlobGasPrice: 4_000n };
    const market = marketBlobFees(prices(0n, 10n, 0n), 3n, blobs);
    const expected = { legacy: true, maxFeePerGas: 20n, maxPriorityFeePerGas: 20n, maxFeePerBlobGas: 96n };
    expect(raisedFees(market, market, blobs, "call")).to.deep.equal(expected);
  });
});

describe("marketBlobFees and bumpedFees: blob transactions", () => {
  const blobs = { maxGasPrice: 1_000n, maxBlobGasPrice: 4_000n };

  it("offers 16 times the blob base fee, up to a quarter of maxBlobGasPrice [CHAIN-7]", () => {
    const fees = { legacy: true, maxFeePerGas: 10n, maxPriorityFeePerGas: 10n, maxFeePerBlobGas: 48n };
    expect(marketBlobFees(prices(0n, 10n, 0n), 3n, blobs)).to.deep.equal(fees);
    expect(marketBlobFees(prices(0n, 10n, 0n), 500n, blobs).maxFeePerBlobGas).to.equal(1_000n);
    expect(marketBlobFees(prices(0n, 900n, 0n), 3n, blobs).maxFeePerGas).to.equal(250n);
    expect([blobPriceCap(blobs, "call"), blobPriceCap(blobs, "noop")]).to.deep.equal([1_000n, 4_000n]);
    expect(blobPriceCap(policy, "noop")).to.equal(0n);
  });

  it("doubles the max fee, the tip and the blob fee on a bump, or raises them to the market price", () => {
    const market = marketBlobFees(prices(100n, 103n, 3n), 50n, blobs);
    expect(market).to.include({ maxFeePerGas: 203n, maxPriorityFeePerGas: 3n, maxFeePerBlobGas: 800n });
    const previous = { maxFeePerGas: 120n, maxPriorityFeePerGas: 3n, maxFeePerBlobGas: 90n };
    const expected = { legacy: false, maxFeePerGas: 240n, maxPriorityFeePerGas: 6n, maxFeePerBlobGas: 800n };
    expect(bumpedFees(previous, market, blobs, "call")).to.deep.equal(expected);
    const free = bumpedFees(
      { ...previous, maxPriorityFeePerGas: 0n },
      { ...market, maxPriorityFeePerGas: 0n },
      blobs,
      "call",
    );
    expect(free?.maxPriorityFeePerGas).to.equal(1n);
  });

  it("returns no bump for a call if any fee would exceed its cap, but allows two more bumps for a no-op that cancels it [CHAIN-7]", () => {
    const market = marketBlobFees(prices(0n, 10n, 0n), 50n, blobs);
    const expensive = { maxFeePerGas: 10n, maxPriorityFeePerGas: 10n, maxFeePerBlobGas: 501n };
    expect(bumpedFees(expensive, market, blobs, "call")).to.equal(undefined);
    const costly = { maxFeePerGas: 126n, maxPriorityFeePerGas: 126n, maxFeePerBlobGas: 5n };
    expect(bumpedFees(costly, market, blobs, "call")).to.equal(undefined);
    const highest = { maxFeePerGas: 250n, maxPriorityFeePerGas: 250n, maxFeePerBlobGas: 1_000n };
    const first = bumpedFees(highest, market, blobs, "noop");
    const second = first && bumpedFees(first, market, blobs, "noop");
    expect(second).to.include({ maxFeePerGas: 1_000n, maxFeePerBlobGas: 4_000n });
    expect(second && bumpedFees(second, market, blobs, "noop")).to.equal(undefined);
  });
});
