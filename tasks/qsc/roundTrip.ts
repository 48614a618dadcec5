import { toQuantity } from "ethers";
import { LOCKBOX_TRIAL } from "../../protocol/abi/lockboxTrial";
import type { ContractTypes } from "../../deploy/contracts";
import type { LockboxPlan, LockboxTerms } from "../../deploy/deploymentFile/lockboxes";
import { EXCHANGE_GAS } from "../../protocol/crosschain/bridgeTransfer";
import { interoperableAddress } from "../../protocol/crosschain/message";
import { unitOf } from "../currency";
import { explain } from "../explain";
import type { Session } from "../session";
import { lostEndpoint } from "../../sdk/chain/rpcErrors";
import { TaskError } from "../taskError";
import { LOCKBOX_TRIAL_CONTRACT } from "../../deploy/build/packedArtifacts";
import { compilationsOf } from "../artifacts";

/** Gas limit for the simulation. This is the maximum per transaction under EIP-7825. */
const TRIAL_GAS = 2n ** 24n;
/** Smallest amount, in base units, for which a transfer fee of 0.01 % does not round down to zero. */
const VISIBLE_AMOUNT = 10_000n;

export interface RoundTrip {
  readonly token: ContractTypes["QSC"];
  /** An account that holds some of the token. The simulation does not need its key. */
  readonly holder: string;
  readonly plan: LockboxPlan;
  readonly link: LockboxTerms["links"][number];
  readonly gateway: ContractTypes["Gateway"];
}

/**
 * Simulates locking and unlocking a token in a planned lockbox, and throws if either fails. It uses one `eth_call`
 * that overrides the code of the holder and the gateway with `LockboxTrial`, so nothing is sent.
 */
export async function simulateRoundTrip(
  session: Session,
  { token, holder, plan, link, gateway }: RoundTrip,
): Promise<void> {
  const unit = await unitOf(token);
  const held = await token.balanceOf(holder);
  const whole = 10n ** (await token.decimals());
  if (held === 0n) {
    throw new TaskError(
      `Cannot simulate the lockbox because ${holder} has none of the token. Set --holder to any account that holds ` +
        "some.",
    );
  }
  const usual = whole > VISIBLE_AMOUNT ? whole : VISIBLE_AMOUNT;
  const amount = [held, link.inbound.capacity].reduce((min, each) => (each < min ? each : min), usual);
  const rejection = (reason: string, cause?: unknown): TaskError =>
    new TaskError(
      `The simulation of locking and unlocking ${unit.show(amount)} failed (--untried skips it): ${reason}`,
      cause,
    );

  const { deployedBytecode: code } = await compilationsOf(session.hre)(LOCKBOX_TRIAL_CONTRACT);
  const counterpart = interoperableAddress(link.chainId, link.counterpart);
  const args = [plan.call.to, plan.call.data, plan.address, counterpart, amount] as const;
  const call = {
    to: holder,
    data: LOCKBOX_TRIAL.encodeFunctionData("lockAndUnlock", args),
    gas: toQuantity(TRIAL_GAS),
  };
  const overrides = { [holder]: { code }, [await gateway.getAddress()]: { code } };
  const response = await session.request("eth_call", [call, "latest", overrides]).catch(async (error: unknown) => {
    if (lostEndpoint(error) !== undefined) throw error;
    throw rejection((await explain(error, session.artifacts)) ?? `${error}`, error);
  });
  // An RPC endpoint that ignores the overrides calls an account without code, which returns empty data.
  if (response === "0x") throw rejection("the RPC endpoint does not support state overrides in eth_call");

  const gas = BigInt(response as string);
  const { maxGas } = await gateway.laneState(link.chainId);
  if (gas > maxGas) {
    throw rejection(`a transfer needs ${gas} gas, but a message on this lane can use at most ${maxGas}`);
  }
  session.say(`simulated locking and unlocking ${unit.show(amount)} successfully`);
  if (gas > EXCHANGE_GAS) session.say(`  it used up to ${gas} gas, so bridging back may cost a higher fee`);
}
