import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import type { BaseContract, ContractTransactionResponse } from "ethers";
import { mined } from "../../sdk/chain/mined";

export const MINUTE = 60n;
export const HOUR = 3_600n;
export const DAY = 86_400n;

type Send = () => Promise<ContractTransactionResponse>;

/** Waits for a transaction, and returns the timestamp of its block. */
export async function timeOf(sent: Promise<ContractTransactionResponse>): Promise<bigint> {
  return BigInt((await (await mined(sent)).getBlock()).timestamp);
}

/** Sends a transaction in a block with the given timestamp. */
export async function sendAt(timestamp: bigint, send: Send): Promise<ContractTransactionResponse> {
  await time.setNextBlockTimestamp(timestamp);
  return send();
}

/** Expects a transaction to revert with `error` one second before `timestamp`, and to succeed at `timestamp`. */
export async function expectRevertsUntil(
  timestamp: bigint,
  send: Send,
  contract: BaseContract,
  error: string,
): Promise<ContractTransactionResponse> {
  await expect(sendAt(timestamp - 1n, send)).to.be.revertedWithCustomError(contract, error);
  return sendAt(timestamp, send);
}
