import { ZeroHash, isCallException, type Wallet } from "ethers";
import { ethers } from "hardhat";
import { ContractRevert } from "../../../../runtime/errors";
import type { ChainReader, TxManager, VerifiedBlock } from "../../../../runtime/ports";
import { mined } from "../../../../sdk/chain/mined";

const not = (): Promise<never> => Promise.reject(new Error("nobody asks for it"));

/** Hardhat's in-process chain for a relayer: every block is final, a call is mined when it is sent. */
export class InProcessChain implements ChainReader {
  readonly chainId = 31_337n;

  block = not;
  timestampOf = not;
  laneState = not;
  logs = not;

  cachedCall(to: string, data: string): Promise<string> {
    return this.call(to, data);
  }

  call(to: string, data: string): Promise<string> {
    return ethers.provider.call({ to, data });
  }

  async estimateGas(transaction: { readonly from: string; readonly to: string; readonly data: string }) {
    try {
      return await ethers.provider.estimateGas(transaction);
    } catch (error) {
      const data = isCallException(error) ? error.data : (error as { readonly data?: string }).data;
      if (typeof data !== "string") throw error;
      throw new ContractRevert(data, "refused");
    }
  }

  async finalized(): Promise<VerifiedBlock> {
    const block = await ethers.provider.getBlock("latest");
    if (block === null) throw new Error("no block");
    const { number, timestamp } = block;
    return {
      number: BigInt(number),
      timestamp: BigInt(timestamp),
      hash: ZeroHash,
      parentHash: ZeroHash,
      stateRoot: ZeroHash,
    };
  }

  txManager(wallet: Wallet): TxManager {
    const account = wallet.connect(ethers.provider);
    return {
      address: wallet.address,
      recover: async (signal) => signal,
      submit: async ({ to, data, gasLimit }) => {
        const receipt = await mined(account.sendTransaction({ to, data, gasLimit }));
        return {
          hash: receipt.hash,
          succeeded: receipt.status === 1,
          blockNumber: BigInt(receipt.blockNumber),
          gasUsed: receipt.gasUsed,
        };
      },
    };
  }
}
