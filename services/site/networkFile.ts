import { statSync, readFileSync } from "node:fs";
import { z } from "zod";
import { HOLDER_CONTRACT_NAMES } from "../../protocol/api/holderNetwork";
import { RelayerError } from "../../runtime/errors";

const address = z.string().regex(/^0x[0-9a-fA-F]{40}$/, "give an address");

const step = z.strictObject({ name: z.string().min(1), done: z.boolean() });

const chainId = z.int().positive();
const label = z.string().min(1).max(40);

const token = z.strictObject({
  symbol: label,
  decimals: z.int().min(0).max(36),
  asset: z.int().positive().optional(),
  contracts: z.array(z.strictObject({ chainId, address, exchange: address.optional() })).readonly(),
});

/** See `HolderNetwork`. */
const holders = z.strictObject({
  chains: z
    .array(z.strictObject({ chainId, name: label, coin: label, walletRpc: z.url(), gateway: address }))
    .readonly(),
  contracts: z.record(z.enum(HOLDER_CONTRACT_NAMES), address),
  tokens: z
    .array(token)
    .refine((all) => new Set(all.map(({ symbol }) => symbol)).size === all.length, "give each symbol once")
    .readonly(),
});

/** Network description for the pages. */
const networkSchema = z
  .discriminatedUnion("state", [
    z.strictObject({
      state: z.literal("starting"),
      name: z.string().min(1),
      /** Start-up steps in order. */
      steps: z.array(step),
    }),
    z.strictObject({
      state: z.literal("ready"),
      name: z.string().min(1),
      /** Changes with each run of a local network, so that pages drop what they stored before. */
      id: z.string().min(1).max(100),
      chainId,
      /** Address of the `Rollup` contract. */
      rollup: address,
      /** Seconds until a posted batch is final. */
      challengeSeconds: z.int().positive(),
      /** True if players can get free coins: on local and test networks. */
      testCoins: z.boolean(),
      /** Games with a board, by their id in `GameRegistry`. */
      games: z.strictObject({
        TicTacToe: z.int().positive().optional(),
        RockPaperScissors: z.int().positive().optional(),
        LiarsDice: z.int().positive().optional(),
      }),
      /** Absent on a site that is for playing only. */
      holders: holders.optional(),
      /** Seconds by which a local network's clocks were moved. */
      secondsAhead: z.int().nonnegative().optional(),
    }),
  ])
  .refine(
    (network) =>
      network.state !== "ready" || (network.holders?.chains.some((chain) => chain.chainId === network.chainId) ?? true),
    "holders.chains: list the chain of chainId",
  );

export type NetworkDescription = z.output<typeof networkSchema>;

/** Reads the network description and reloads it when the file changes. Throws CONFIG_INVALID if it is invalid. */
export class NetworkFile {
  private read: { readonly version: string; readonly network: NetworkDescription } | undefined;

  constructor(private readonly path: string) {}

  current(): NetworkDescription {
    const version = this.version();
    if (this.read?.version !== version) this.read = { version, network: this.parse() };
    return this.read.network;
  }

  private version(): string {
    try {
      const { mtimeMs, size, ino } = statSync(this.path);
      return `${mtimeMs}-${size}-${ino}`;
    } catch (cause) {
      throw new RelayerError("CONFIG_INVALID", `web.network: ${this.path} cannot be read`, { cause });
    }
  }

  private parse(): NetworkDescription {
    let value: unknown;
    try {
      value = JSON.parse(readFileSync(this.path, "utf8"));
    } catch (cause) {
      throw new RelayerError("CONFIG_INVALID", `web.network: ${this.path} is not JSON`, { cause });
    }
    const parsed = networkSchema.safeParse(value);
    if (parsed.success) return parsed.data;
    throw new RelayerError("CONFIG_INVALID", `web.network: ${this.path}: ${z.prettifyError(parsed.error)}`);
  }
}
