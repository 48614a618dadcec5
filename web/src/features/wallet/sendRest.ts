import type { PartialEntry } from "../../chain/journal";
import type { Token } from "../../chain/site";
import type { ConnectedAccount } from "../../chain/transact";
import { pay } from "./layer2Assets";
import { withdraw } from "./withdrawals";

/** Sends what is left of a partly sent payment, with the same checks and the same review as a new one. */
export async function sendRest(user: ConnectedAccount, entry: PartialEntry): Promise<void> {
  const { kind, asset, receiver } = entry.payment;
  const token = user.site.tokens.find((each) => each.asset === asset) as Token;
  const left = BigInt(entry.left);
  if (kind === "transfer") await pay(user, token, receiver, left, entry);
  else await withdraw(user, token, left, receiver, entry);
}
