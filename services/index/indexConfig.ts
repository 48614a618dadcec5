import { dirname, resolve } from "node:path";
import { z } from "zod";
import { BSC_RULES } from "../../protocol/bsc/finality";
import { isBsc } from "../../protocol/chains";
import { documentSchema } from "../../relayer/config/configSchema";
import { readRecord } from "../../relayer/config/deploymentRecord";
import { endpointOf, majorityOf } from "../../runtime/config/endpointRules";
import { address } from "../../runtime/json";
import { parseSettings, readSettings, refuse } from "../../runtime/config/settings";
import { trustedProxies } from "../../runtime/config/trustedProxies";

const { store, peers, logLevel, chains } = documentSchema.shape;
const { name, deployment, endpoints, quorum, finality, logRange, requestTimeoutMs } = chains.element.shape;
const lowercase = address.transform((value) => value.toLowerCase());

const chainSchema = z.strictObject({
  ...{ name, deployment, endpoints, quorum, finality, logRange, requestTimeoutMs },
  lockboxes: z.array(lowercase).default([]),
  epochLength: z.int().min(2).optional(),
});

/** Schema of an index's configuration. It has no private keys. */
export const indexSchema = z.strictObject({
  host: z.string().min(1).default("127.0.0.1"),
  port: z.int().min(0).max(65_535).default(7_490),
  proxies: trustedProxies,
  requestsPerSecond: z.number().min(1).default(20),
  chains: z.array(chainSchema).min(1, "give at least one chain").max(255),
  store: store.unwrap().default({ sqlite: "index.sqlite" }),
  follow: z.boolean("give true or false").default(true),
  directory: z.string().min(1).default("data/index"),
  pollMs: z.int().min(10).max(10_000).default(1_000),
  replayDays: z.int().min(1).default(8),
  layer2Days: z.int().min(1).default(30),
  peers,
  logLevel,
});

function chainOf(given: z.output<typeof chainSchema>, position: number, folder: string) {
  const { chainId, contracts } = readRecord(resolve(folder, given.deployment), `chains.${position}.deployment`);
  const endpoints = given.endpoints.map(endpointOf);
  return {
    ...{ ...given, position, chainId, contracts, endpoints },
    quorum: given.quorum ?? majorityOf(endpoints),
    epochLength: given.epochLength ?? (isBsc(BigInt(chainId)) ? BSC_RULES.epochLength : undefined),
  };
}

export type IndexChainConfig = Readonly<ReturnType<typeof chainOf>>;

export interface IndexConfig extends Readonly<Omit<z.output<typeof indexSchema>, "chains">> {
  readonly chains: readonly IndexChainConfig[];
}

/** Reads an index's configuration and the deployment records that it names. Throws CONFIG_INVALID. */
export function loadIndexConfig(path: string): IndexConfig {
  const given = parseSettings(indexSchema, readSettings(path, "services/index/config.example.yaml"));
  const folder = dirname(resolve(path));
  const chains = given.chains.map((chain, position) => chainOf(chain, position, folder));
  if (new Set(chains.map(({ chainId }) => chainId)).size < chains.length) {
    throw refuse(["chains: two deployments are of the same chain: remove one"]);
  }
  const store = "sqlite" in given.store ? { sqlite: resolve(folder, given.store.sqlite) } : given.store;
  return { ...given, chains, store, directory: resolve(folder, given.directory) };
}
