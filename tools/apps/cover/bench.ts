import { time } from "@nomicfoundation/hardhat-network-helpers";
import { CAP, DAY, DOCUMENT, accountAt, coveredClub } from "../../../test/support/contracts/cover";
import type { AppBench } from "../../bench/apps";
import { gasOf, type GasReport } from "../../bench/receipts";

/**
 * Measures the transaction gas of a small cover club and of a full one. The votes are cast in ascending order, which is
 * slow for the contract to sort.
 */
async function coverGas(): Promise<GasReport> {
  const gas: Record<string, number> = {};
  for (const size of [5, 64]) {
    const { by, creation } = await coveredClub(size);
    gas[`coverCreate${size}`] = await gasOf(Promise.resolve(creation));
    gas[`coverAdmit${size}`] = await gasOf(by(0).admit(1, accountAt(size)));
    gas[`coverClaim${size}`] = await gasOf(by(0).openClaim(1, CAP, DOCUMENT));
    gas.coverVote = await gasOf(by(1).vote(1, 1));
    for (let seat = 2; seat < size; seat++) await by(seat).vote(1, seat);
    await time.increase(7 * DAY);
    gas[`coverSettle${size}`] = await gasOf(by(0).settle(1));
    gas.coverDeposit = await gasOf(by(0).deposit(1, CAP));
    gas.coverWithdraw = await gasOf(by(0).withdraw(1, CAP, accountAt(0)));
  }
  return gas;
}

export const BENCH: AppBench = { game: [coverGas] };
