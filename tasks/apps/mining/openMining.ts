import { task } from "hardhat/config";
import type { ConfigurableTaskDefinition, HardhatRuntimeEnvironment } from "hardhat/types";
import type { ContractTypes } from "../../../deploy/contracts";
import { unitOf } from "../../currency";
import { openDeployment, openToken } from "../../openDeployment";
import { withExplainedErrors, openSession, type Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { allowPayment } from "../../transactions/allowance";
import { submit } from "../../transactions/submit";

export interface CampaignArgs extends CommonArgs {
  readonly token: string;
}

export const campaignTask = (name: string, description: string): ConfigurableTaskDefinition =>
  withCommonParams(task(name, description)).addParam(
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
  return {
    session,
    token,
    unit,
    abi: mining.interface,
    /** Reads the campaign and an account's balances. The account defaults to the sender. */
    async read(holder?: string) {
      const account = holder ?? (await session.signer()).address;
      const blockTag = session.live ? "latest" : "pending";
      return withExplainedErrors(session, () => mining.settle.staticCall(token, account, { blockTag }));
    },
    /** Submits a call to the rewards contract, first approving it to spend `amount` of the campaign's token. */
    async send(what: string, data: string, amount = 0n): Promise<void> {
      await allowPayment(session, { token, amount, show: unit.show, payee: to, name: "the campaign" }, { to, data });
      await submit(session, what, { to, data });
    },
  };
}
