import { ZeroAddress, dataSlice, hexlify, parseEther, randomBytes } from "ethers";
import { SAVINGS_MODULE } from "../../../protocol/abi/savingsModule";
import { SAFE } from "../../../protocol/abi/safe";
import { SAFE_CONTRACTS, executionOf, safeTransaction } from "../../../protocol/safe";
import type { Actor } from "../actors/actor";
import type { Step, Visit } from "./visit";

const FUNDS = parseEther("1000");
/**
 * The keeper's tip. It covers the gas for executing a scheduled transaction at any price that the keeper is willing to
 * pay.
 */
const TIP = parseEther("0.05");
const IDLE_SECONDS = 90 * 86_400;

/**
 * Scenario in which a user schedules one-wei payments that are due immediately. The keeper must execute each of them,
 * unless a reorg removed the transaction that scheduled it.
 */
export async function saver({ network: { home }, promises, signal }: Visit, key: Actor): Promise<Step> {
  const { provider, deployment } = home;
  const module = `${deployment.deploymentFile.contracts.SavingsModule?.address}`;
  const setup = [[key.address], 1, ZeroAddress, "0x", ZeroAddress, ZeroAddress, 0, ZeroAddress] as const;
  const proxy = [SAFE_CONTRACTS.SafeL2, SAFE.encodeFunctionData("setup", setup), 0] as const;
  const creation = {
    to: SAFE_CONTRACTS.SafeProxyFactory,
    data: SAFE.encodeFunctionData("createProxyWithNonce", proxy),
  };
  const safe = dataSlice(await provider.call(creation), 12);
  const calls = [
    { to: safe, value: 0n, data: SAFE.encodeFunctionData("enableModule", [module]) },
    { to: module, value: 0n, data: SAVINGS_MODULE.encodeFunctionData("configure", [key.address, 0, IDLE_SECONDS]) },
  ];
  const execution = executionOf(safeTransaction(calls, 0n), [key.address], new Map());
  await key.sendAll([creation, { to: safe, data: execution, value: FUNDS }], signal);
  return async () => {
    const payee = hexlify(randomBytes(20));
    const data = SAVINGS_MODULE.encodeFunctionData("schedule", [
      safe,
      { to: payee, value: 1n, data: "0x", tip: TIP },
      0,
      0,
      1,
    ]);
    const { hash } = await key.send({ to: module, data }, signal);
    promises.add("plan", `for ${payee}, wei unpaid`, 0n, async () => {
      const isScheduled = (await provider.getTransactionReceipt(hash))?.status === 1;
      return BigInt(isScheduled) - (await provider.getBalance(payee));
    });
  };
}
