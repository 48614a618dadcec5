import { parseUnits } from "ethers";
import { LIVE_ACK_DELAY_MS } from "../../protocol/chains";
import * as z from "zod";
import { parsePrivateKey } from "../../protocol/input/privateKey";
import { cleanText } from "../../protocol/input/text";
import { trustedProxies } from "../../runtime/config/trustedProxies";
import { addressSetting, amountSetting, textSetting } from "../../runtime/config/values";
import { forksSchema } from "./finalityConfig";
import { signerTlsProblem } from "../../runtime/signers/signerTls";
import { signerUrlProblem } from "../../runtime/signers/signerUrl";
import { httpUrlProblem, publicUrlProblem } from "../../runtime/secretUrl";

const chainName = z.string().regex(/^[a-z0-9-]{1,32}$/, "Expected 1 to 32 characters from a-z, 0-9 and -");

const checkedUrl = (problemOf: (url: string) => string | undefined) =>
  z.string().superRefine((url, context) => {
    const message = problemOf(url);
    if (message !== undefined) context.addIssue({ code: "custom", message });
  });

export const httpUrl = checkedUrl(httpUrlProblem);
/** An HTTP URL that is published or printed in full. */
export const publicHttpUrl = checkedUrl(publicUrlProblem);

const operatorName = z
  .string("Expected the name of the RPC provider")
  .regex(/^[a-z0-9.-]{1,64}$/, "Expected 1 to 64 characters from a-z, 0-9, . and -");

const endpoint = z.union(
  [
    httpUrl,
    z.strictObject({
      url: httpUrl,
      operator: operatorName,
      own: z.boolean("Expected true or false").default(false),
    }),
  ],
  "Expected { url: <http:// or https:// URL>, operator: <RPC provider> }",
);

const port = z
  .int("Expected a port number")
  .min(0, "Expected a port from 0 to 65535")
  .max(65_535, "Expected a port from 0 to 65535");

const milliseconds = (min: number, max: number): z.ZodInt =>
  z
    .int("Expected a whole number of milliseconds")
    .min(min, `Expected at least ${min} ms`)
    .max(max, `Expected at most ${max} ms`);

/** Parses a gas price in gwei into wei. */
const gwei = amountSetting({ decimals: 9, symbol: "gwei" }).refine((wei) => wei > 0n, "Expected more than 0 gwei");

/** The store's file if the configuration does not name a store. */
export const DEFAULT_SQLITE = "relayer.sqlite";

const keystore = z.strictObject({
  keystore: z.string("Expected the path of an encrypted JSON keystore (relayer keys new)").min(1),
  passwordFile: z.string().min(1).optional(),
});

const rawKey = z.strictObject({ privateKey: textSetting(parsePrivateKey, "Expected a private key") });

const signerUrl = checkedUrl(signerUrlProblem);

const pemFile = z.string("Expected the path of a PEM file").min(1).optional();

const remoteKey = z
  .strictObject({
    rpc: z.union(
      [
        signerUrl,
        z
          .record(z.string().regex(/^[1-9]\d*$/), signerUrl)
          .refine((urls) => Object.keys(urls).length > 0, "Expected at least one URL"),
      ],
      "Expected the remote signer's URL, or one URL per chain ID, such as { 56: <URL>, 204: <URL> }",
    ),
    address: addressSetting,
    timeoutMs: milliseconds(100, 60_000).default(10_000),
    tls: z.strictObject({ caFile: pemFile, certificateFile: pemFile, keyFile: pemFile }).optional(),
  })
  .superRefine(({ rpc, tls = {} }, context) => {
    const message = signerTlsProblem(typeof rpc === "string" ? [rpc] : Object.values(rpc), tls);
    if (message !== undefined) context.addIssue({ code: "custom", path: ["tls"], message });
  });

const key = z.union(
  [keystore, remoteKey, rawKey],
  "Expected either keystore (with an optional passwordFile), rpc and address of a remote signer, or privateKey",
);

const BLOCK_HASH = "Expected the hash of a BSC epoch block, verified with two independent sources";
const blockHash = textSetting((text) => cleanText(text).toLowerCase(), BLOCK_HASH).refine(
  (hash) => /^0x[0-9a-f]{64}$/.test(hash),
  BLOCK_HASH,
);

const chain = z.strictObject({
  name: chainName,
  deployment: z.string("Expected the path of a deployment file, such as deploy/deployments/bsc.json").min(1),
  rpcUrls: z.array(endpoint).min(1, "Expected at least one RPC endpoint"),
  quorum: z
    .int("Expected the number of RPC providers that must agree")
    .positive("Expected the number of RPC providers that must agree")
    .optional(),
  finality: z.enum(["finalized", "safe", "latest"], "Expected finalized, safe or latest").default("finalized"),
  votes: z
    .strictObject({
      trustedBlock: blockHash,
      epochLength: z.int("Expected a number of blocks").min(2, "Expected at least 2 blocks").optional(),
    })
    .optional(),
  forks: forksSchema,
  quorumFallback: z.boolean("Expected true or false").default(false),
  pollMs: milliseconds(10, 60_000).default(450),
  ackDelayMs: milliseconds(0, LIVE_ACK_DELAY_MS).optional(),
  requestTimeoutMs: milliseconds(100, 60_000).default(5_000),
  logRange: z.int("Expected a number of blocks").positive("Expected a number of blocks").default(1_000),
  minGasPriceGwei: gwei.optional(),
  maxGasPriceGwei: gwei.default(parseUnits("5", "gwei")),
  maxBlobGasPriceGwei: gwei.default(parseUnits("5", "gwei")),
  payout: addressSetting.optional(),
  finalWithinSeconds: z
    .int("Expected a positive whole number of seconds")
    .positive("Expected a positive whole number of seconds")
    .optional(),
});

const whole = (min: number, max: number): z.ZodInt =>
  z.int("Expected a whole number").min(min, `Expected at least ${min}`).max(max, `Expected at most ${max}`);

const percent = z.number("Expected a percentage of the batch rate limit").positive("Expected more than 0");

export const sequencerSchema = z.strictObject({
  directory: z.string().min(1).default("data/sequencer"),
  postgres: z.string("Expected the URL of a PostgreSQL database").min(1).optional(),
  origin: httpUrl
    .refine(
      (url) => URL.parse(url)?.origin === url,
      "Expected an origin without a path, such as https://layer2.example",
    )
    .optional(),
  mode: z.enum(["calldata", "blobs", "cheapest"], "Expected calldata, blobs or cheapest").default("calldata"),
  batch: z
    .strictObject({
      transactions: whole(1, 1_000_000).default(4_096),
      bytes: whole(1_024, 1_000_000).optional(),
      blobs: whole(1, 6).default(3),
      entries: whole(128, 4_096).default(512),
      ageMs: milliseconds(50, 600_000).default(15_000),
    })
    .prefault({}),
  mempool: z
    .strictObject({
      transactions: whole(16, 1_000_000).default(20_000),
      bytes: whole(4_096, 2 ** 30).default(8_388_608),
    })
    .prefault({}),
  quotas: z
    .strictObject({
      signerPercent: percent.default(2),
      ipPercent: percent.default(25),
      burstSeconds: z.number("Expected a number of seconds").min(1, "Expected at least 1").default(10),
      dailyGas: whole(1, Number.MAX_SAFE_INTEGER).default(10_000_000_000),
      sponsored: z.array(whole(1, Number.MAX_SAFE_INTEGER)).default([]),
    })
    .prefault({}),
  fastStakes: z
    .array(
      z.strictObject({
        asset: whole(0, 2 ** 32 - 1),
        stake: amountSetting({ decimals: 18 }).refine((units) => units <= 10n ** 33n, "Expected at most 10^15 tokens"),
      }),
    )
    .prefault([{ asset: 0, stake: 0.01 }]),
  wagers: z.boolean("Expected true or false").default(true),
  perClient: whole(1, 1_000_000).default(500),
  seatSockets: whole(100, 1_000_000).default(4_000),
  gasMarginPercent: z
    .union(
      [whole(0, 10_000), z.literal(false)],
      "Expected a percentage from 0 to 10000, or false to post no gas limits",
    )
    .default(50),
  threads: whole(1, 64).default(2),
  kzgThreads: whole(1, 16).default(1),
  receipts: whole(1_000, 10_000_000).default(200_000),
  maxUnposted: whole(1, 10_000).default(64),
  checkpointBytes: whole(10_000, 2 ** 40).default(256_000_000),
  takeOver: z.boolean("Expected true or false").default(false),
});

const rollup = z.strictObject({
  pollMs: milliseconds(10, 60_000).default(2_000),
  directory: z.string().min(1).default("data/rollup"),
  // The pages of the largest batch must fit, because a follower passes over them several times.
  cacheMegabytes: whole(128, 1_048_576).default(512),
  snapshots: z
    .union([z.string().min(1), z.literal(false)], "Expected a directory, or false to write no snapshots")
    .default("data/snapshots"),
  snapshotHours: z
    .int("Expected a whole number of hours")
    .min(1, "Expected at least 1 hour")
    .max(8_760, "Expected at most 8760")
    .default(24),
  peers: z.array(httpUrl).default([]),
  payout: addressSetting.optional(),
  freeze: z.boolean("Expected true or false").default(true),
  sequencer: sequencerSchema.optional(),
});

/**
 * The schema of the configuration file. It validates each value on its own and does not check for conflicts between
 * settings.
 */
export const documentSchema = z.strictObject({
  operator: z.string("Expected a name for logs and metrics").min(1, "Expected a name for logs and metrics"),
  roles: z
    .strictObject({
      attestor: z.boolean().default(false),
      deliverer: z.boolean().default(false),
      watchtower: z.boolean().default(false),
      certifier: z.boolean().optional(),
      challenger: z.boolean().optional(),
      sequencer: z.boolean().default(false),
    })
    .prefault({}),
  send: z.boolean("Expected true or false").default(false),
  submitEvidence: z.boolean("Expected true or false").optional(),
  chains: z.array(chain).min(1, "Expected at least one chain"),
  lanes: z.array(z.tuple([chainName, chainName], "Expected two chain names, such as [bsc, games]")).optional(),
  rollup: rollup.prefault({}),
  signer: key.optional(),
  nextSigner: key.optional(),
  sender: key.optional(),
  store: z
    .union(
      [z.strictObject({ sqlite: z.string().min(1) }), z.strictObject({ postgres: z.string().min(1) })],
      "Expected either sqlite: <path> or postgres: <url>",
    )
    .default({ sqlite: DEFAULT_SQLITE }),
  api: z
    .strictObject({
      host: z.string().min(1).default("127.0.0.1"),
      port: port.default(7_400),
      publicUrl: publicHttpUrl.optional(),
      channels: z.boolean("Expected true or false").default(false),
      proxies: trustedProxies,
    })
    .prefault({}),
  peers: z
    .strictObject({ static: z.array(httpUrl).default([]), fromRegistry: z.boolean().default(false) })
    .prefault({}),
  logLevel: z
    .enum(["trace", "debug", "info", "warn", "error"], "Expected trace, debug, info, warn or error")
    .default("info"),
});

/**
 * A parsed configuration file whose values are individually valid. Conflicts between settings have not been checked
 * yet.
 */
export type ConfigFile = z.output<typeof documentSchema>;
