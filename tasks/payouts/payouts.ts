import { task } from "hardhat/config";
import { openCurrency } from "../currency";
import { openDeployment } from "../openDeployment";
import { parseAccount } from "../parseValues";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession, type Session } from "../session";
import { continueFromChain, submitUnlessReverting } from "../transactions/submit";
import { withCommonParams, type HistoryArgs } from "../taskParams";
import { findHoldings, findPayouts, type Payout } from "./findPayouts";
import { formatTotal } from "./total";
import { receiverOf } from "../receivers";
import { paymentIn } from "../../sdk/receivers/receiverRule";
import { isDryRun } from "../dryRun/dryRun";

interface PayoutsArgs extends HistoryArgs {
  readonly withdraw?: boolean;
  readonly token?: string;
  readonly to?: string;
}

/** The most gas that a withdrawal may use unless `--token` names its token. A channel can pay out in any token. */
const MAX_WITHDRAWAL_GAS = 2_000_000n;

withCommonParams(
  task("payouts", "Lists everything that the contracts owe an account, and optionally withdraws it"),
  "payouts",
)
  .addFlag("withdraw", "Withdraw everything that is owed. Without this flag, --from can be any address")
  .addFlag("all", "Search all logs since the deployment for items and uncommon tokens, instead of the last 30 days")
  .addOptionalParam(
    "token",
    "Check only this token, without reading logs: BNB, COS, the symbol of a QSC token, or an address",
  )
  .addOptionalParam("to", "Account that receives the payment (default: the sender)")
  .setAction(async (args: PayoutsArgs, hre): Promise<readonly Payout[]> => {
    const session = await openSession(hre, args);
    const deployment = await openDeployment(session);
    const account = session.from ?? (await session.signer()).address;
    const only = args.token === undefined ? undefined : await tokenAddress(session, args.token);
    const payment = only === undefined ? undefined : paymentIn(only);
    const to = args.to === undefined ? account : await receiverOf(session, "to", args.to, { payment });
    if (args.withdraw === true) await continueFromChain(session);
    const payouts = await withExplainedErrors(session, async () => {
      const holdings =
        only === undefined
          ? await session.waitFor(
              "the search for payouts in the logs",
              findHoldings(session, deployment, { account, all: args.all === true }),
            )
          : { tokens: [only], items: [] };
      return session.waitFor("the contracts' balances", findPayouts(session, deployment, { ...holdings, account, to }));
    });
    session.say(`${account} is owed${payouts.length === 0 ? " nothing" : ":"}`);
    for (const { amount, show, source } of payouts) session.say(`  ${show(amount)} from ${source}`);
    const maxGasLimit = args.token === undefined ? MAX_WITHDRAWAL_GAS : undefined;
    if (args.withdraw === true) await withdrawAll(session, payouts, to, maxGasLimit);
    else if (payouts.length > 0) session.say(`Add --withdraw to withdraw the total of ${formatTotal(payouts)}.`);
    return payouts;
  });

async function tokenAddress(session: Session, name: string): Promise<string> {
  return name.startsWith("0x") ? parseAccount("token", name) : (await openCurrency(session, name)).address;
}

/**
 * Withdraws each payout separately, so that a paused, frozen or hostile token does not block the others. Throws at the
 * end if any payout could not be withdrawn.
 */
async function withdrawAll(
  session: Session,
  payouts: readonly Payout[],
  to: string,
  maxGasLimit: bigint | undefined,
): Promise<void> {
  const failures: string[] = [];
  const paid: Payout[] = [];
  for (const payout of payouts) {
    const { amount, show, source, call } = payout;
    const what = `${show(amount)} from ${source}`;
    const result = await submitUnlessReverting(session, `Pay ${what} to ${to}`, { ...call, maxGasLimit });
    if ("revert" in result) failures.push(`${what}: ${result.revert}`);
    else paid.push(payout);
  }
  if (paid.length > 0 && !isDryRun()) session.say(`Paid a total of ${formatTotal(paid)} to ${to}.`);
  if (failures.length === 0) return;
  const advice =
    maxGasLimit === undefined ? "" : `\nIf a token needs more than ${maxGasLimit} gas, name it with --token.`;
  throw new TaskError(`Some payouts could not be withdrawn and are still owed: ${failures.join("; ")}${advice}`);
}
