import { priceOf } from "../../../sdk/chain/fees";
import { TRIAL_MAX_GAS_PRICE } from "../../../deploy/trial/trialParameters";
import type { Session } from "../../session";
import { feesToOffer } from "../../openSender";

/**
 * Returns a session that sends at the current gas price without asking for confirmation. If that price is above a
 * trial's maximum, it returns the given session, because the RPC endpoint could otherwise burn the trial key's funds.
 */
export async function skipConfirmationIfCheap(session: Session): Promise<Session> {
  const fees = await feesToOffer(session);
  if (priceOf(fees) > TRIAL_MAX_GAS_PRICE) return session;
  return { ...session, fees: async () => fees, confirm: async (what) => session.say(what) };
}
