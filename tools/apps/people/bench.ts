import { time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroAddress, namehash } from "ethers";
import * as people from "../../../test/support/contracts/people";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

/**
 * Measures the transaction gas of registering and giving an account its first name. The name has 12 characters, and its
 * exact price is approved beforehand.
 */
async function nameGas(): Promise<GasReport> {
  const { names, cos, alice, bob, carol } = await people.deployNames();
  await people.buyName(names, alice, "dice");
  const label = "ada-lovelace";
  await cos.connect(bob).approve(names, people.NAME_PRICES[2]);
  const nameCommit = await gasOf(names.connect(bob).commit(people.commitmentOf(label, bob.address)));
  await time.increase(10);
  const nameRegister = await gasOf(names.connect(bob).register(label, bob, people.SECRET));
  const deadline = 2 ** 32 - 1;
  const consent = await people.consentOf(names, carol, namehash(`${label}.dice.cos`), deadline);
  const nameGive = await gasOf(names.connect(alice).give(namehash("dice.cos"), label, carol, deadline, consent));
  return { nameCommit, nameRegister, nameGive };
}

/** Measures the gas of the savings transactions that a Safe's key sends. The recipient already holds BNB and COS. */
async function savingsGas(): Promise<GasReport> {
  const { key, safe, cos, asSafe, admin } = await people.deploySavings();
  await cos.connect(asSafe).transfer(admin, 1);
  const call = { to: admin.address, value: 1, data: "0x", tip: 1 };
  const savingsPay = await gasOf(key.pay(safe, ZeroAddress, admin, 1));
  const savingsPayToken = await gasOf(key.pay(safe, cos, admin, 1));
  const savingsSchedule = await gasOf(key.schedule(safe, call, 0, 0, 1));
  await time.increase(people.DELAY);
  return { savingsPay, savingsPayToken, savingsSchedule, savingsRun: await gasOf(key.run(safe, 1, call)) };
}

export const BENCH: AppBench = { game: [nameGas, savingsGas] };
