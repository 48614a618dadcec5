import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { symbolOf } from "../currency";
import { formatTime } from "../explain";
import { openSession } from "../session";
import { withSafeParam, type SafeArgs } from "../role/print";
import { openExchange } from "./openExchange";
import { actForTokenRole } from "./tokenRole";

interface RenounceArgs extends SafeArgs {
  readonly token: string;
}

/** Step of a run: which role was given up, or since when the admin's role is waiting to be. */
export interface Renounced {
  readonly step: "linker" | "begun" | "waiting" | "admin" | "done";
}

withSafeParam(
  task(
    "qsc:renounce",
    "Gives up the linker's role, then the admin's, one step a run, for good: nobody links or raises a limit any more",
  ),
)
  .addParam("token", "The token: its address, or its symbol")
  .setAction(async (args: RenounceArgs, hre): Promise<Renounced> => {
    const session = await openSession(hre, args);
    const { token, exchange } = await openExchange(session, args.token);
    const symbol = await symbolOf(token);
    const admin = await exchange.defaultAdmin();
    const member =
      session.from ?? (args.safe === undefined ? (await session.signerAtHand())?.address : undefined) ?? admin;

    const linker = await exchange.LINKER_ROLE();
    if (await exchange.hasRole(linker, member)) {
      const data = exchange.interface.encodeFunctionData("renounceRole", [linker, member]);
      const what = `Give up the right of ${member} to link ${symbol} and to raise its limits, for good`;
      await actForTokenRole({ session, args }, exchange, ["LINKER_ROLE"], what, data);
      return { step: "linker" };
    }
    if (admin === ZeroAddress) {
      session.say(`${symbol} has no admin: nobody can grant a role`);
      return { step: "done" };
    }
    const { newAdmin, schedule } = await exchange.pendingDefaultAdmin();
    const isBegun = schedule !== 0n && newAdmin === ZeroAddress;
    if (isBegun && (await session.time()) <= schedule) {
      session.say(`the admin's role of ${symbol} can be given up after ${formatTime(schedule)}: run this again then`);
      return { step: "waiting" };
    }
    const role = await exchange.DEFAULT_ADMIN_ROLE();
    const data = isBegun
      ? exchange.interface.encodeFunctionData("renounceRole", [role, admin])
      : exchange.interface.encodeFunctionData("beginDefaultAdminTransfer", [ZeroAddress]);
    const what = isBegun
      ? `Give up the admin's role of ${symbol}, for good: nobody grants a role of it any more`
      : `Begin to give up the admin's role of ${symbol}`;
    await actForTokenRole({ session, args }, exchange, ["DEFAULT_ADMIN_ROLE"], what, data);
    return { step: isBegun ? "admin" : "begun" };
  });
