import { formatEther } from "ethers";
import { QSC } from "../../protocol/abi/qsc";
import type { LocalChain, LocalNetwork } from "../network";
import type { LinkedToken } from "../tokens";

/**
 * A token's initial supply, and the amount in transit between the chains, which has been burned but not yet minted or
 * reclaimed.
 */
interface TokenSupply {
  readonly token: LinkedToken;
  readonly created: bigint;
  onTheWay: bigint;
}

/**
 * Checks that bridging preserves each token's supply, by comparing two independent sources: the token's events and its
 * `totalSupply` on both chains.
 */
export class SupplyObserver {
  private readonly nextBlock = new Map<LocalChain, number>();

  private constructor(
    private readonly network: LocalNetwork,
    private readonly tokens: readonly TokenSupply[],
  ) {}

  /** Creates an observer. Call this after the tokens are created and before the first bridge transfer. */
  static async start(network: LocalNetwork, tokens: readonly LinkedToken[]): Promise<SupplyObserver> {
    const made = tokens.map(async (token) => ({ token, created: await token.home.totalSupply(), onTheWay: 0n }));
    return new SupplyObserver(network, await Promise.all(made));
  }

  /**
   * Reads the current supplies. Returns a line of text for each token, and `unchanged`, which is true if every token's
   * total still equals its initial supply.
   */
  async poll(): Promise<{ readonly lines: readonly string[]; readonly unchanged: boolean }> {
    const { home, remote } = this.network;
    const [atHome, atRemote] = await Promise.all([this.follow(home), this.follow(remote)]);
    const shown = await Promise.all(
      this.tokens.map(async ({ token, created, onTheWay }) => {
        const [here, there] = await Promise.all([
          token.home.totalSupply({ blockTag: atHome }),
          token.remote.totalSupply({ blockTag: atRemote }),
        ]);
        const total = here + there + onTheWay;
        const parts = [`${amount(here)} home`, `${amount(there)} remote`];
        if (onTheWay > 0n) parts.push(`${amount(onTheWay)} in transit`);
        return { text: `${token.symbol} ${parts.join(" + ")} = ${amount(total)}`, unchanged: total === created };
      }),
    );
    return { lines: shown.map(({ text }) => text), unchanged: shown.every(({ unchanged }) => unchanged) };
  }

  /** Reads the tokens' events on a chain up to its latest block; returns that block. */
  private async follow(chain: LocalChain): Promise<number> {
    const to = await chain.provider.getBlockNumber();
    const from = this.nextBlock.get(chain) ?? 0;
    if (to < from) return from - 1;
    this.nextBlock.set(chain, to + 1);
    for (const supply of this.tokens) {
      const token = chain === this.network.home ? supply.token.home : supply.token.remote;
      const logs = await chain.provider.getLogs({ address: await token.getAddress(), fromBlock: from, toBlock: to });
      for (const log of logs) {
        const parsed = QSC.parseLog(log);
        if (parsed?.name === "Exchanged") supply.onTheWay += parsed.args.amount;
        if (parsed?.name === "ExchangeReceived" || parsed?.name === "Reclaimed") {
          supply.onTheWay -= parsed.args.amount;
        }
      }
    }
    return to;
  }
}

/** Formats a wei amount in whole tokens, with thousands separators. */
function amount(wei: bigint): string {
  return formatEther(wei)
    .replace(/\.0$/, "")
    .replace(/\B(?=(\d{3})+(?!\d))/g, ",");
}
