import * as z from "zod";
import { LIVE_ACK_DELAY_MS } from "../../protocol/chains";
import { cleanText } from "../../protocol/input/text";
import { addressSetting, amountSetting, textSetting } from "../../runtime/config/values";
import { forksSchema } from "./finalityConfig";
import { httpUrl, milliseconds } from "./valueSchemas";

export const chainName = z.string().regex(/^[a-z0-9-]{1,32}$/, "Expected 1 to 32 characters from a-z, 0-9 and -");

const operatorName = z
  .string("Expected the name of the RPC provider")
  .regex(/^[a-z0-9.-]{1,64}$/, "Expected 1 to 64 characters from a-z, 0-9, . and -");

const endpoint = z.union(
  [
    httpUrl,
    z.strictObject({
      url: httpUrl.describe("URL of the endpoint."),
      operator: operatorName.describe(
        "Name of the RPC provider. All endpoints of one provider count once toward the quorum.",
      ),
      own: z
        .boolean("Expected true or false")
        .default(false)
        .describe("Marks your own node, as in { url: http://127.0.0.1:8545, operator: example-operator, own: true }."),
    }),
  ],
  "Expected { url: <http:// or https:// URL>, operator: <RPC provider> }",
);

/** Parses a gas price in gwei into wei. */
const gwei = amountSetting({ decimals: 9, symbol: "gwei" }).refine((wei) => wei > 0n, "Expected more than 0 gwei");

const BLOCK_HASH = "Expected the hash of a BSC epoch block, verified with two independent sources";
const blockHash = textSetting((text) => cleanText(text).toLowerCase(), BLOCK_HASH).refine(
  (hash) => /^0x[0-9a-f]{64}$/.test(hash),
  BLOCK_HASH,
);

/** Schema of an entry of `chains`. */
export const chainSchema = z.strictObject({
  name: chainName.meta({
    description:
      "The name identifies the chain in `lanes`, logs and commands. Use 1 to 32 lowercase letters, digits and " +
      "hyphens.",
    example: "bsc",
  }),
  deployment: z
    .string("Expected the path of a deployment file, such as deploy/deployments/bsc.json")
    .min(1)
    .meta({
      description:
        "Path of the deployment file, which contains the chain ID, the contract addresses and their deployment " +
        "blocks.",
      example: "deploy/deployments/bsc.json",
    }),
  rpcUrls: z
    .array(endpoint)
    .min(1, "Expected at least one RPC endpoint")
    .meta({
      description:
        "RPC endpoints of this chain. Local chains also accept plain URLs.\n" +
        "On BSC, the relayer verifies all data and trusts no endpoint (see `votes`). On other chains, it signs " +
        "whatever a quorum of providers agrees on, so false data can get your validator slashed. A live chain " +
        "other than BSC therefore requires at least two providers, or only your own nodes.\n" +
        "The endpoints must serve eth_getLogs, and eth_getProof by block number, which `relayer doctor` checks. " +
        "The two providers in the example document both for BSC and require an account, but neither has been " +
        "tried on the public testnet or on mainnet. See docs/guides/deploy/rpc-providers.md. The relayer does not " +
        "start until you replace the placeholders in angle brackets and the host names that end in .example.",
      example: [
        { url: "https://go.getblock.io/<key>", operator: "getblock" },
        { url: "https://your-endpoint.bsc.quiknode.pro/<key>", operator: "quicknode" },
      ],
    }),
  quorum: z
    .int("Expected the number of RPC providers that must agree")
    .positive("Expected the number of RPC providers that must agree")
    .optional()
    .meta({ description: "Number of RPC providers that must agree. Defaults to more than half of them.", example: 2 }),
  finality: z
    .enum(["finalized", "safe", "latest"], "Expected finalized, safe or latest")
    .default("finalized")
    .describe(
      "Block tag that counts as final, either `finalized` or `safe`. Local chains also accept `latest`. A " +
        "validator must use `finalized` on a home chain whose votes it does not verify, because a reorg there would " +
        "get it slashed.",
    ),
  votes: z
    .strictObject({
      trustedBlock: blockHash.describe(
        "Hash of the block from which verification starts. It must be at most five days old, and you must check " +
          "it against two independent sources. `doctor` tells you which block to use and how to check it.",
      ),
      epochLength: z
        .int("Expected a number of blocks")
        .min(2, "Expected at least 2 blocks")
        .optional()
        .describe("Number of blocks in a BSC epoch. Change it only for a local chain."),
    })
    .optional()
    .meta({
      description:
        "Settings of the light client, which verifies BSC's finality from the votes of BSC's own validators. No " +
        "role starts on BSC or its testnet without them. Omit them on other chains, which have no such votes.",
      example: {
        trustedBlock: "0xcccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc",
        epochLength: 1_000,
      },
    }),
  forks: forksSchema.meta({
    description:
      "Hard forks in addition to the built-in ones. An entry ends the warnings about an unknown fork. See " +
      "docs/guides/operate/hard-forks.md.",
    example: [{ name: "Example", time: 1_900_000_000, epochLength: 2_000, voteInterval: 2 }],
  }),
  quorumFallback: z
    .boolean("Expected true or false")
    .default(false)
    .describe(
      "Stops verifying BSC's votes, and trusts a quorum of RPC providers as on other chains. Use this only while " +
        "a hard fork keeps the light client from working. It requires two providers, or only your own nodes.",
    ),
  pollMs: milliseconds(10, 60_000)
    .default(450)
    .describe(
      "Shortest interval between two reads of the chain, in milliseconds. Set it to about the chain's block time. " +
        "A validator looks for new contract events every 12 intervals or 5.4 seconds, whichever is shorter, but at " +
        "most once per interval.",
    ),
  ackDelayMs: milliseconds(0, LIVE_ACK_DELAY_MS)
    .optional()
    .meta({
      description:
        "How long an acknowledgment to this chain may wait for others, in milliseconds. One that reports a " +
        "failure does not wait. Defaults to 60000, which is also the maximum, and to 250 on local chains.",
      example: LIVE_ACK_DELAY_MS,
    }),
  requestTimeoutMs: milliseconds(100, 60_000).default(5_000).describe("Timeout of an RPC request, in milliseconds."),
  logRange: z
    .int("Expected a number of blocks")
    .positive("Expected a number of blocks")
    .default(1_000)
    .describe(
      "Maximum number of blocks in one eth_getLogs request. The relayer asks for fewer if a provider has a lower " +
        "limit.",
    ),
  minGasPriceGwei: gwei.optional().meta({
    description:
      "Minimum gas price in gwei. It applies even if the endpoints suggest less, because transaction pools " +
      "reject lower prices. Defaults to 0.05 on BSC, 0.1 on its testnet, and no minimum on other chains.",
    example: 0.05,
  }),
  maxGasPriceGwei: gwei
    .prefault(5)
    .meta({ description: "Maximum gas price in gwei. Transactions wait while the price is higher.", example: 3 }),
  maxBlobGasPriceGwei: gwei
    .prefault(5)
    .describe(
      "Maximum blob gas price in gwei, for a sequencer that posts blobs. Nodes replace a blob transaction only if " +
        "its fees double, so the first attempt offers at most a quarter of this maximum and of `maxGasPriceGwei`.",
    ),
  payout: addressSetting.optional().meta({
    description:
      "Address on this chain that earns the fees for delivering this chain's messages to other chains. Defaults " +
      "to the sender account. Withdraw the fees from that account with the task `payouts --withdraw`.",
    example: "0x…",
  }),
  finalWithinSeconds: z
    .int("Expected a positive whole number of seconds")
    .positive("Expected a positive whole number of seconds")
    .optional()
    .meta({
      description:
        "The relayer reports that it is not ready if the latest finalized block is older than this many seconds. " +
        "Defaults to 60 on BSC and 3600 on other chains. Local chains have no limit by default.",
      example: 60,
    }),
});
