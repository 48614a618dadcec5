import { ZeroAddress, formatEther } from "ethers";
import { SwapRouter, SWAP_SECONDS } from "../../sdk/chain/swapRouter";
import { loadDeployed, openToken } from "../openDeployment";
import { parseAmount, unitOf, type Unit } from "../qsc/amount";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { allowPayment } from "../transactions/allowance";

export const SLIPPAGE_WORDS = "Percent by which the price may be worse than now, with a token's fee on transfers";
const MOST_SLIPPAGE_BPS = 5_000n;

/** A token, or the coin with the zero address. */
interface Traded extends Unit {
  readonly address: string;
}

const COIN: Traded = {
  address: ZeroAddress,
  parse: (key, value) => parseAmount(key, value, 18),
  show: (amount) => `${formatEther(amount)} BNB`,
};

/** Reads `--slippage` as basis points. */
export function parseSlippage(percent: string): bigint {
  const bps = /^\d+(\.\d\d?)?$/.test(percent) ? parseAmount("slippage", percent, 2) : undefined;
  if (bps === undefined || bps > MOST_SLIPPAGE_BPS)
    throw new TaskError(`--slippage ${percent}: give 0 to 50, such as 0.5`);
  return bps;
}

/** Opens the exchange of the deployment's record. */
export async function openRouter(session: Session) {
  const { external, contracts } = await loadDeployed(session);
  const [router, cos] = [external?.SwapRouter?.address, contracts.COSToken?.address];
  if (router === undefined || cos === undefined)
    throw new TaskError(`${session.network} has no exchange: set SWAP_ROUTER on the home chain, and run deploy again`);
  return {
    router: new SwapRouter(router, cos, (to, data) => session.provider.call({ to, data })),
    /** Opens BNB, COS, or a token by its symbol or address. */
    async traded(name: string): Promise<Traded> {
      if (name === "BNB") return COIN;
      const token = await openToken(session, name === "COS" ? cos : name);
      return { address: await token.getAddress(), ...(await unitOf(token)) };
    },
    allow: ({ address: token, show }: Traded, amount: bigint) =>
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
