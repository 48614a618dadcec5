import type { TransactionReceipt } from "ethers";
import { task } from "hardhat/config";
import type { Args, FunctionName } from "../../../protocol/contractAbi";
import type { ContractTypes } from "../../../deploy/contracts";
import { MUTUAL, type MutualAbi } from "../../../protocol/abi/mutual";
import { unitOf } from "../../currency";
import { openDeployment, openToken } from "../../openDeployment";
import { parseId } from "../../parseValues";
import type { Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import type { Call } from "../../transactions/submit";

export type ClubArgs<Names extends string = never> = CommonArgs & Readonly<Record<"club" | Names, string>>;

/** Defines a task that acts on the club given by `--club`. */
export const clubTask = (name: string, description: string, jsonKey?: string) =>
  withCommonParams(task(name, description), jsonKey).addParam("club", "Club ID");

/** Connects to the `Mutual` contract. The returned `call` function encodes a call to it. */
export async function openMutual(session: Session) {
  const mutual: ContractTypes["Mutual"] | undefined = (await openDeployment(session)).mutual;
  if (mutual === undefined) throw missingApplication(session, "cover");
  const to = await mutual.getAddress();
  const call = <Name extends FunctionName<MutualAbi>>(method: Name, ...args: Args<MutualAbi, Name>): Call => ({
    to,
    data: MUTUAL.encodeFunctionData(method, args),
  });
  return { mutual, call };
}

/** Reads a club by its ID. The returned `risk` is a message that states the maximum amount a member can lose. */
export async function openClub(session: Session, given: string) {
  const { mutual, call } = await openMutual(session);
  const id = parseId("club", given);
  if (id === 0n || id > (await mutual.clubCount())) throw new TaskError(`--club ${given}: there is no such club`);
  const { club, members } = await mutual.clubOf(id);
  const unit = await unitOf(await openToken(session, club.token));
  const risk =
    `Claims can cost a member up to ${unit.show(club.cap)} (token ${club.token}) in any 30 days, and at ` +
    "most that amount after the member gives notice";
  return { mutual, call, id, club, members, unit, risk };
}

/**
 * Returns the last event in a receipt, parsed as a `Mutual` event. Use it only for calls that do not transfer tokens.
 */
export const outcomeOf = ({ logs }: TransactionReceipt) => logs.map((log) => MUTUAL.parseLog(log)).at(-1);
