import { SwapRouter, SWAP_SECONDS } from "../../../sdk/chain/swapRouter";
import type { Currency } from "../../currency";
import { loadDeployed } from "../../openDeployment";
import { parseBps } from "../../parseValues";
import type { Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { TaskError } from "../../taskError";
import { allowPayment } from "../../transactions/allowance";

export const SLIPPAGE_HELP = "Slippage tolerance in percent. It must also cover any transfer fee that a token charges";

/** Reads `--slippage` as basis points. */
export const parseSlippage = (percent: string): bigint => parseBps("slippage", percent, 5_000n);

/** Connects to the swap router listed in the deployment file. */
export async function openRouter(session: Session) {
  const { external, contracts } = await loadDeployed(session);
  const router = external?.SwapRouter?.address;
  const cos = contracts.COSToken?.address;
  if (router === undefined || cos === undefined) throw missingApplication(session, "swap");
  return {
    router: new SwapRouter(router, cos, (to, data) => session.provider.call({ to, data })),
    allow: ({ address: token, show }: Currency, amount: bigint) =>
      allowPayment(session, { token, amount, show, payee: router, name: "the router" }),
    deadline: async () => (await session.time()) + SWAP_SECONDS,
  };
}

/** Explanations for the router's revert reasons. */
const REMEDIES = [
  [
    /INSUFFICIENT_OUTPUT_AMOUNT/,
    "the price has moved, or a token charges a transfer fee. Try again, or raise --slippage.",
  ],
  [
    /INSUFFICIENT_[AB]_AMOUNT/,
    "these amounts imply another price than the pool's. Check the current price with swap --quote.",
  ],
  [/INSUFFICIENT_LIQUIDITY\b/, "someone has just changed the reserves of an empty pool. Run the command again."],
  [
    /TRANSFER(_FROM)?_FAILED|transferFrom failed/,
    "a token transfer failed. The token's issuer may have paused or frozen it.",
  ],
] as const;

/** Rethrows a router error, with an explanation if the revert reason is known. */
export function withRemedy(error: unknown): never {
  const [, remedy] = REMEDIES.find(([text]) => text.test(String(error))) ?? [];
  throw remedy === undefined ? error : new TaskError(`The swap router reverted because ${remedy}`, error);
}
