import { toQuantity } from "ethers";
import { LOCKBOX_TRIAL } from "../../protocol/abi/lockboxTrial";
import type { ContractTypes } from "../../deploy/contracts";
import type { LockboxPlan, LockboxTerms } from "../../deploy/deploymentFile/lockboxes";
import { EXCHANGE_GAS } from "../../protocol/crosschain/exchange";
import { interoperableAddress } from "../../protocol/crosschain/message";
import { unitOf } from "../currency";
import { explain } from "../explain";
import type { Session } from "../session";
import { lostEndpoint } from "../signers/noResponse";
import { TaskError } from "../taskError";

/** Gas of the largest transaction, by EIP-7825. */
const TRIAL_GAS = 2n ** 24n;
/** Smallest units of which a fee of 0.01 % is still one. */
const VISIBLE_AMOUNT = 10_000n;

export interface RoundTrip {
  readonly token: ContractTypes["QSC"];
  /** An account with some of the token. It signs nothing. */
  readonly holder: string;
  readonly plan: LockboxPlan;
  readonly link: LockboxTerms["links"][number];
  readonly gateway: ContractTypes["Gateway"];
}

/**
 * Refuses a token that would not enter a planned lockbox, or not come out of it. One `eth_call` tries both, with the code of
 * `LockboxTrial` in the place of holder and gateway; nothing is sent.
 */
export async function simulateRoundTrip(
  session: Session,
  { token, holder, plan, link, gateway }: RoundTrip,
): Promise<void> {
  const [unit, held, whole] = [await unitOf(token), await token.balanceOf(holder), 10n ** (await token.decimals())];
  if (held === 0n) {
    throw new TaskError(`--holder: ${holder} has none of the token: name any account that has, for a trial`);
  }
  const usual = whole > VISIBLE_AMOUNT ? whole : VISIBLE_AMOUNT;
  const amount = [held, link.inbound.capacity].reduce((min, each) => (each < min ? each : min), usual);
  const rejection = (reason: string, cause?: unknown): TaskError =>
    new TaskError(
      `--token: ${unit.show(amount)} did not enter the lockbox and come out again in a trial (--untried leaves it out): ${reason}`,
      cause,
    );

  const { deployedBytecode: code } = await session.hre.artifacts.readArtifact("LockboxTrial");
  const counterpart = interoperableAddress(link.chainId, link.counterpart);
  const args = [plan.call.to, plan.call.data, plan.address, counterpart, amount] as const;
  const call = {
    to: holder,
    data: LOCKBOX_TRIAL.encodeFunctionData("lockAndUnlock", args),
    gas: toQuantity(TRIAL_GAS),
  };
  const overrides = { [holder]: { code }, [await gateway.getAddress()]: { code } };
  const response = await session.hre.network.provider
    .send("eth_call", [call, "latest", overrides])
    .catch(async (error: unknown) => {
      if (lostEndpoint(error) !== undefined) throw error;
      throw rejection((await explain(error, session.artifacts)) ?? `${error}`, error);
    });
  // An endpoint that ignores the overrides calls an account without code.
  if (response === "0x") throw rejection("the endpoint does not override state in eth_call");

  const [gas, { maxGas }] = [BigInt(response as string), await gateway.laneState(link.chainId)];
  if (gas > maxGas) throw rejection(`a transfer takes ${gas} gas, and a message of this lane has at most ${maxGas}`);
  session.say(`${unit.show(amount)} entered the lockbox and came out again in a trial`);
  if (gas > EXCHANGE_GAS) session.say(`  it took up to ${gas} gas: the way back may cost a higher fee`);
}
