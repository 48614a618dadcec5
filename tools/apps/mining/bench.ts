import { time } from "@nomicfoundation/hardhat-network-helpers";
import { dataSlice, id, parseEther } from "ethers";
import { deployMining } from "../../../test/support/contracts/mining";
import { DAY } from "../../../test/support/contracts/token";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

const AMOUNT = parseEther("100");

/** Measures the transaction gas of payment rewards (`ConsumptionMining`). Each payment uses a new bill ID. */
async function miningGas(): Promise<GasReport> {
  const { mining, cos, token, operator, payer, shop, permitOf } = await deployMining();
  await mining.create(token, operator, AMOUNT, parseEther("2"));
  await mining.fund(token, 100n * AMOUNT, AMOUNT);
  await cos.connect(payer).approve(mining, 100n * AMOUNT);
  const payers = mining.connect(payer);
  let bills = 0;
  const terms = () => [token, shop, AMOUNT, dataSlice(id(`${bills++}`), 16)] as const;
  const pay = () => gasOf(payers.pay(...terms()));
  const payByPermit = async () => gasOf(payers.payWithPermit(...terms(), await permitOf(parseEther("101"))));

  const gas: Record<string, number> = { miningLock: await gasOf(payers.lock(token, AMOUNT)) };
  gas.miningPayFirst = await pay();
  gas.miningPayRepeated = await pay();
  for (let day = 0; day < 3; day++) {
    await time.increase(DAY);
    gas.miningPayClosingDay = await pay();
  }
  await payByPermit();
  gas.miningPayRepeatedWithPermit = await payByPermit();
  gas.miningClaim = await gasOf(payers.claim(token, false));
  return gas;
}

export const BENCH: AppBench = { economy: [miningGas] };
