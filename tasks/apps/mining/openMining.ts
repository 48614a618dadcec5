import { task } from "hardhat/config";
import type { ConfigurableTaskDefinition, HardhatRuntimeEnvironment } from "hardhat/types";
import type { ContractTypes } from "../../../deploy/contracts";
import { unitOf } from "../../currency";
import { openDeployment, openToken } from "../../openDeployment";
import { withExplainedErrors, openSession, type Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { printStep, withSafeParam, type SafeArgs } from "../../role/print";
import { TaskError } from "../../taskError";
import { allowPayment } from "../../transactions/allowance";
import { submit } from "../../transactions/submit";

export interface CampaignArgs extends SafeArgs {
  readonly token: string;
}

/** Defines a task for one campaign. It accepts `--safe` unless `withParams` adds other parameters. */
export const campaignTask = (
  name: string,
  description: string,
  withParams = withSafeParam,
): ConfigurableTaskDefinition =>
  withParams(task(name, description)).addParam(
    "token",
    "The reward token: the symbol of a QSC token, or a token address",
  );

export async function openMining(session: Session): Promise<ContractTypes["ConsumptionMining"]> {
  const { mining } = await openDeployment(session);
  if (mining !== undefined) return mining;
  throw missingApplication(session, "mining");
}

/** Connects to the rewards contract and the token of one campaign. */
export async function openCampaign(hre: HardhatRuntimeEnvironment, args: CampaignArgs) {
  const session = await openSession(hre, args);
  const mining = await openMining(session);
  const erc20 = await openToken(session, args.token);
  const to = await mining.getAddress();
  const token = await erc20.getAddress();
  const unit = await unitOf(erc20);
  const safe = args.safe === undefined ? undefined : session.from;
  if (args.safe !== undefined && safe === undefined) throw new TaskError("--safe: set --from to the Safe's address.");
  return {
    session,
    token,
    unit,
    abi: mining.interface,
    /** Reads the campaign and an account's balances. The account defaults to the sender. */
    async read(holder?: string) {
      const account = holder ?? safe ?? (await session.signer()).address;
      const blockTag = session.live ? "latest" : "pending";
      return withExplainedErrors(session, () => mining.settle.staticCall(token, account, { blockTag }));
    },
    /**
     * Submits a call to the rewards contract, first approving it to spend `amount` of the campaign's token. With
     * `--safe`, both calls are added to that file instead.
     */
    async send(what: string, data: string, amount = 0n): Promise<void> {
      if (safe !== undefined) {
        const step = { who: safe, account: safe, when: "calls now" };
        if (amount > 0n) {
          const call = { to: token, data: erc20.interface.encodeFunctionData("approve", [to, amount]) };
          await printStep(session, args, { ...step, what: `Approve the campaign to spend ${unit.show(amount)}`, call });
        }
        return printStep(session, args, { ...step, what, call: { to, data } });
      }
      await allowPayment(session, { token, amount, show: unit.show, payee: to, name: "the campaign" }, { to, data });
      await submit(session, what, { to, data });
    },
  };
}
