import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { AbiCoder, ContractFactory, concat, hexlify, id } from "ethers";
import type { BaseContract, InterfaceAbi, TransactionResponse } from "ethers";
import { ACCOUNTS, type LocalChain } from "../../../devnet/network";
import { deployed } from "../../../sdk/chain/mined";

const GAS_LIMIT = 30_000n;
/** The most messages that `sendThrough` sends in one transaction. */
export const PER_TRANSACTION = 50;

export const PAYLOAD = hexlify(Uint8Array.from({ length: 32 }, (_, index) => index + 1));
export const ATTRIBUTES = [
  concat([id("gasLimit(uint256)").slice(0, 10), AbiCoder.defaultAbiCoder().encode(["uint256"], [GAS_LIMIT])]),
];

export async function deployMock(chain: LocalChain, name: string): Promise<BaseContract> {
  const path = resolve(__dirname, `../../../artifacts/contracts/mocks/${name}.sol/${name}.json`);
  const { abi, bytecode } = JSON.parse(readFileSync(path, "utf8")) as { abi: InterfaceAbi; bytecode: string };
  return deployed(await new ContractFactory(abi, bytecode, chain.account(ACCOUNTS.alice)).deploy());
}

/** Sends equal messages in one transaction of a `BurstSenderMock`. */
export function sendThrough(
  sender: BaseContract,
  { deployment }: LocalChain,
  recipient: string,
  count: number,
): Promise<TransactionResponse> {
  const overrides = { gasLimit: 5_000_000n };
  return sender.getFunction("send").send(deployment.gateway.target, recipient, PAYLOAD, ATTRIBUTES, count, overrides);
}
