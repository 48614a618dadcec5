import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { allowPayment } from "../../transactions/allowance";
import { submit } from "../../transactions/submit";
import { clubTask, openClub, type ClubArgs } from "./openClub";
import { receiverOf } from "../../receivers";

clubTask("cover:deposit", "Deposits tokens into your balance in a mutual cover club")
  .addParam("amount", "Amount to deposit, such as 12.5. Cover starts 30 days after your balance reaches the club's cap")
  .setAction(async (args: ClubArgs<"amount">, hre) => {
    const session = await openSession(hre, args);
    const { call, id, club, unit, risk } = await openClub(session, args.club);
    const amount = unit.parse("amount", args.amount);
    const deposit = call("deposit", id, amount);
    await allowPayment(session, { ...unit, token: club.token, amount, payee: deposit.to, name: "the club" }, deposit);
    const what =
      `Deposit ${unit.show(amount)} in club ${id}. Your balance up to the cap stays locked until 14 days ` +
      `after you give notice. ${risk}`;
    await submit(session, what, deposit);
  });

clubTask(
  "cover:withdraw",
  "Withdraws the part of your club balance that exceeds the cap, or all of it after you have left",
  "amount",
)
  .addOptionalParam("amount", "Amount to withdraw (default: the whole unlocked balance)")
  .addOptionalParam("to", "Recipient, as a name or an address (default: the sender)")
  .setAction(async (args: ClubArgs & { readonly amount?: string; readonly to?: string }, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const to = await receiverOf(session, "to", args.to, { payment: "token" });
    const { mutual, call, id, unit } = await openClub(session, args.club);
    const { address } = await session.signer();
    const free = await mutual.freeBalanceOf(id, address, { blockTag: session.live ? "latest" : "pending" });
    if (free === 0n) {
      throw new TaskError(
        "You have no unlocked balance. Your balance up to the cap stays locked until 14 days after cover:leave.",
      );
    }
    const amount = args.amount === undefined ? free : unit.parse("amount", args.amount);
    await submit(session, `Withdraw ${unit.show(amount)} from club ${id} to ${to}`, call("withdraw", id, amount, to));
    return amount;
  });
