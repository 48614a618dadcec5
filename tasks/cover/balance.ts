import { openSession } from "../session";
import { TaskError } from "../taskError";
import { allowPayment } from "../transactions/allowance";
import { submit } from "../transactions/submit";
import { clubTask, openClub, type ClubArgs } from "./openClub";

clubTask("cover:deposit", "Adds to one's balance in a club")
  .addParam("amount", "Such as 12.5; cover starts 30 days after the balance reaches the cap")
  .setAction(async (args: ClubArgs<"amount">, hre) => {
    const session = await openSession(hre, args);
    const { call, id, club, unit, risk } = await openClub(session, args.club);
    const amount = unit.parse("amount", args.amount);
    const deposit = call("deposit", id, amount);
    await allowPayment(session, { ...unit, token: club.token, amount, payee: deposit.to, name: "the club" }, deposit);
    const what = `Deposit ${unit.show(amount)} in club ${id}; the cap is locked until 14 days after a notice. ${risk}`;
    await submit(session, what, deposit);
  });

clubTask("cover:withdraw", "Withdraws from a club what is above the cap, or everything after leaving")
  .addOptionalParam("amount", "Default: all that is free")
  .addOptionalParam("to", "A name or an address; default: the sender")
  .setAction(async (args: ClubArgs & { readonly amount?: string; readonly to?: string }, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const { mutual, call, id, unit } = await openClub(session, args.club);
    const { address } = await session.signer();
    const free = await mutual.freeBalanceOf(id, address, { blockTag: session.live ? "latest" : "pending" });
    if (free === 0n) throw new TaskError("nothing is free: the cap is locked until 14 days after cover:leave");
    const amount = args.amount === undefined ? free : unit.parse("amount", args.amount);
    const to = await session.account("to", args.to ?? address);
    await submit(session, `Withdraw ${unit.show(amount)} from club ${id} to ${to}`, call("withdraw", id, amount, to));
    return amount;
  });
