import { expect } from "chai";
import { FeeData, VoidSigner, WeiPerEther, type Provider, type Signer } from "ethers";
import { ContractAbi, type Integer } from "../../../protocol/contractAbi";
import { withGasMargin } from "../../../protocol/gasMargin";
import { ContractClient } from "../../../sdk/chain/contractClient";
import { SdkError } from "../../../sdk/errors";
import { sleep } from "../../../sdk/sleep";
import { GAS_ESTIMATE, gasLimitOf } from "../chainSupport";
import { ethers } from "hardhat";

const ADDRESS = "0x00000000000000000000000000000000000000C1";
interface PayerAbi {
  functions: {
    owed: { args: readonly [account: string]; outputs: readonly [Integer] };
    pay: { args: readonly [amount: Integer]; outputs: readonly [] };
  };
  events: Record<never, never>;
  errors: { NothingOwed: readonly [account: string] };
}
const ABI = new ContractAbi<PayerAbi>([
  "function owed(address account) view returns (uint256)",
  "function pay(uint256 amount)",
  "error NothingOwed(address account)",
]);
const ACCOUNT = "0x000000000000000000000000000000000000000A";
const GAS_PRICE = 2n;

/** Returns ethers' error for a revert. */
function revert(data: string | null): Error {
  return Object.assign(new Error("reverted"), { code: "CALL_EXCEPTION", data, revert: null });
}

/** Returns a client with a stubbed provider. */
function clientOf(provider: Partial<Record<keyof Provider, unknown>>): ContractClient<PayerAbi> {
  return new ContractClient(ADDRESS, ABI, provider as unknown as Provider);
}

/** Returns a client on whose chain every account has `balance` wei. */
function clientWithBalance(balance: bigint): ContractClient<PayerAbi> {
  return clientOf({
    getBalance: async () => balance,
    getFeeData: async () => new FeeData(GAS_PRICE),
  });
}

/** Returns a wallet that fails to send. */
function failingWith(error: Error): Signer {
  const overrides = { estimateGas: async () => GAS_ESTIMATE, sendTransaction: () => Promise.reject(error) };
  return Object.assign(new VoidSigner(ACCOUNT, ethers.provider), overrides);
}

async function failureOf(work: Promise<unknown>): Promise<unknown> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    const { method, error: name, args } = error.context;
    return [error.code, method, ...(name === undefined ? [] : [name, args])];
  }
  return "done";
}

describe("ContractClient", () => {
  it("calls a view function and decodes its return value", async () => {
    const asked: unknown[] = [];
    const client = clientOf({
      call: async (call: unknown) => {
        asked.push(call);
        return ABI.dynamic.encodeFunctionResult("owed", [7n]);
      },
    });
    expect(await client.read("owed", [ACCOUNT])).to.equal(7n);
    expect(asked).to.deep.equal([{ to: ADDRESS, data: ABI.encodeFunctionData("owed", [ACCOUNT]) }]);
  });

  it("throws CHAIN_REVERTED with the name and arguments of the contract's custom error", async () => {
    const data = ABI.dynamic.encodeErrorResult("NothingOwed", [ACCOUNT]);
    const client = clientOf({ call: () => Promise.reject(revert(data)) });
    expect(await failureOf(client.read("owed", [ACCOUNT]))).to.deep.equal([
      "CHAIN_REVERTED",
      "owed",
      "NothingOwed",
      [ACCOUNT],
    ]);
  });

  it("throws CHAIN_REVERTED for unknown revert data, and CHAIN_FAILED for an RPC failure or malformed response", async () => {
    const cut = ABI.dynamic.encodeErrorResult("NothingOwed", [ACCOUNT]).slice(0, -2);
    for (const data of ["0x", "0x1234", "0x12345678", cut, null]) {
      const failed = await failureOf(clientOf({ call: () => Promise.reject(revert(data)) }).read("owed", [ACCOUNT]));
      expect((failed as unknown[]).slice(0, 3), `${data}`).to.deep.equal(["CHAIN_REVERTED", "owed", "unknown"]);
    }
    const failures = [() => Promise.reject(new Error("no connection")), async () => "0x", async () => "0x01"];
    for (const call of failures) {
      expect(((await failureOf(clientOf({ call }).read("owed", [ACCOUNT]))) as unknown[])[0]).to.equal("CHAIN_FAILED");
    }
  });

  it("sends a transaction with a gas margin, and returns its receipt", async () => {
    const signer = await ethers.provider.getSigner(0);
    const request = { to: ADDRESS, data: ABI.encodeFunctionData("pay", [5n]), value: 9n };
    const gasLimit = withGasMargin(await signer.estimateGas(request));
    const receipt = await clientWithBalance(WeiPerEther).write(signer, "pay", [5n], { value: 9n });
    expect(await receipt.getTransaction()).to.deep.include({ ...request, gasLimit });
  });

  it("throws CHAIN_REVERTED with the contract's error if the signer's own simulation reverts", async () => {
    const signer = failingWith(revert(ABI.dynamic.encodeErrorResult("NothingOwed", [ACCOUNT])));
    const failure = await failureOf(clientWithBalance(WeiPerEther).write(signer, "pay", [5n]));
    expect(failure).to.deep.equal(["CHAIN_REVERTED", "pay", "NothingOwed", [ACCOUNT]]);
  });

  it("lowers the gas margin to what the sender's balance covers beside the value", async () => {
    const value = 1_000n;
    for (const affordable of [GAS_ESTIMATE, GAS_ESTIMATE + 7n]) {
      const client = clientWithBalance(value + affordable * GAS_PRICE);
      expect(await gasLimitOf((signer) => client.write(signer, "pay", [5n], { value }))).to.equal(affordable);
    }
  });

  it("keeps the whole gas margin for a sender without a balance, whose gas a relayer may pay", async () => {
    const gasLimit = await gasLimitOf((signer) => clientWithBalance(0n).write(signer, "pay", [5n]));
    expect(gasLimit).to.equal(withGasMargin(GAS_ESTIMATE));
  });

  it("throws CHAIN_UNFUNDED if the sender has insufficient funds", async () => {
    for (const words of ["insufficient funds for gas * price + value", "Sender doesn't have enough funds to send tx"]) {
      const underfunded = failingWith(new Error(words));
      expect(await failureOf(clientWithBalance(0n).write(underfunded, "pay", [5n]))).to.deep.equal([
        "CHAIN_UNFUNDED",
        "pay",
      ]);
    }
  });

  it("finds the latest block at or before a time, whatever its age", async () => {
    const getBlock = async (tag: number | "latest") => {
      const number = tag === "latest" ? 1_000_000 : tag;
      return { number, timestamp: 100 + Math.floor(number / 3) };
    };
    const client = clientOf({ getBlock });
    const found = await Promise.all([0n, 100n, 101n, 333_432n, 999_999n].map((second) => client.blockAt(second)));
    expect(found).to.deep.equal([0, 2, 5, 999_998, 1_000_000]);
  });

  it("finds the block of a change, or the oldest later one whose state the node still has", async () => {
    const client = clientOf({ getBlock: async () => ({ number: 1_000_000 }) });
    const withStateFrom = (oldest: number) => async (block: number) => {
      if (block < oldest) throw new Error("missing trie node");
      return block >= 12_345;
    };
    expect(await client.blockSince(withStateFrom(0))).to.equal(12_345);
    expect(await client.blockSince(withStateFrom(999_872))).to.equal(999_872);
  });

  it("throws CHAIN_FAILED if the RPC endpoint cannot serve logs or the latest block", async () => {
    const broken = (): Promise<never> => Promise.reject(new Error("pruned"));
    const client = clientOf({ getLogs: broken, getBlock: broken });
    expect(await failureOf(client.logs({ topics: [], fromBlock: 0, toBlock: 9 }))).to.deep.equal([
      "CHAIN_FAILED",
      "getLogs",
    ]);
    expect(await failureOf(client.time())).to.deep.equal(["CHAIN_FAILED", "getBlock"]);
    expect(await failureOf(clientOf({ getBlock: async () => null }).time())).to.deep.equal([
      "CHAIN_FAILED",
      "getBlock",
    ]);
    expect(await clientOf({ getBlock: async () => ({ timestamp: 9 }) }).time()).to.equal(9n);
  });
});

describe("pause", () => {
  it("resolves early if its signal aborts before or during the wait", async () => {
    const aborted = new AbortController();
    const paused = sleep(2 ** 30, aborted.signal);
    aborted.abort();
    await paused;
    await sleep(2 ** 30, aborted.signal);
    await sleep(1, new AbortController().signal);
  });
});
