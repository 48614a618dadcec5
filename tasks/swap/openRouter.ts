import { SwapRouter, SWAP_SECONDS } from "../../sdk/chain/swapRouter";
import type { Currency } from "../currency";
import { loadDeployed } from "../openDeployment";
import { parseBps } from "../parseValues";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { allowPayment } from "../transactions/allowance";

export const SLIPPAGE_HELP = "Percent by which the price may be worse than now, with a token's fee on transfers";

/** Reads `--slippage` as basis points. */
export const parseSlippage = (percent: string): bigint => parseBps("slippage", percent, 5_000n);

/** Opens the exchange of the deployment's record. */
export async function openRouter(session: Session) {
  const { external, contracts } = await loadDeployed(session);
  const [router, cos] = [external?.SwapRouter?.address, contracts.COSToken?.address];
  if (router === undefined || cos === undefined)
    throw new TaskError(`${session.network} has no exchange: set SWAP_ROUTER on the home chain, and run deploy again`);
  return {
    router: new SwapRouter(router, cos, (to, data) => session.provider.call({ to, data })),
    allow: ({ address: token, show }: Currency, amount: bigint) =>
      allowPayment(session, { token, amount, show, payee: router, name: "the router" }),
    deadline: async () => (await session.time()) + SWAP_SECONDS,
  };
}

/** Remedies, by the ends of the router's texts. */
const REMEDIES = [
  [/INSUFFICIENT_OUTPUT_AMOUNT/, "the price has moved, or a token takes a fee on transfers: see --slippage"],
  [/INSUFFICIENT_[AB]_AMOUNT/, "the pool has another price than these amounts: swap --quote prints it"],
  [/TRANSFER(_FROM)?_FAILED|transferFrom failed/, "a token does not move: its issuer may have paused or frozen it"],
] as const;

/** Throws a router's refusal again, with its remedy. */
export function withRemedy(error: unknown): never {
  const [, remedy] = REMEDIES.find(([text]) => text.test(String(error))) ?? [];
  throw remedy === undefined ? error : new TaskError(`the router refuses, since ${remedy}`, error);
}
