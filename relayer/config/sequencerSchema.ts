import * as z from "zod";
import { amountSetting } from "../../runtime/config/values";
import { httpUrl, milliseconds, whole } from "./valueSchemas";

const percent = z.number("Expected a percentage of the batch rate limit").positive("Expected more than 0");

export const sequencerSchema = z.strictObject({
  directory: z
    .string()
    .min(1)
    .default("data/sequencer")
    .describe(
      "Directory of the write-ahead log, on a durable disk. A second process with the same directory does not " +
        "start.",
    ),
  postgres: z
    .string("Expected the URL of a PostgreSQL database")
    .min(1)
    .optional()
    .meta({
      description:
        "PostgreSQL database for the sequencer's log, which a sequencer on several machines needs. Give it a " +
        "database and a user of its own, and a synchronous replica. See docs/guides/operate/postgresql.md. On a " +
        "site, the environment variable SEQUENCER_DATABASE_URL overrides this setting.",
      example: "postgres://sequencer:password@host:5432/sequencer",
    }),
  origin: httpUrl
    .refine(
      (url) => URL.parse(url)?.origin === url,
      "Expected an origin without a path, such as https://layer2.example",
    )
    .optional()
    .meta({
      description:
        "The sequencer probes this origin every second, and suspends timeouts while it is unreachable. Without " +
        "it, players can lose on time while your reverse proxy is down.",
      example: "https://layer2.example",
    }),
  mode: z
    .enum(["calldata", "blobs", "cheapest"], "Expected calldata, blobs or cheapest")
    .default("calldata")
    .describe(
      "How batch data is published, which is `calldata`, `blobs` (EIP-4844) or `cheapest`. Calldata stays " +
        "available, but BSC nodes delete blobs after about 18 days (BEP-336). `cheapest` compares both prices for " +
        "each batch. It uses calldata while batches are backed up, because BSC accepts blobs only in every fifth " +
        "block.\n" +
        "If you use blobs, use the sender account for nothing else. Nodes reject an account's other transactions " +
        "while a blob transaction is pending, and the other way around.",
    ),
  batch: z
    .strictObject({
      transactions: whole(1, 1_000_000).default(4_096).describe("Maximum number of transactions in a batch."),
      bytes: whole(1_024, 1_000_000).optional().meta({
        description: "Maximum size of a batch. Defaults to the largest size that layer 1 accepts.",
        example: 400_000,
      }),
      blobs: whole(1, 6)
        .default(3)
        .describe("Maximum number of blobs in a batch. A BSC block holds at most 6 blobs, with a target of 3."),
      entries: whole(128, 4_096).default(512).describe("Maximum number of L1 queue entries in a batch."),
      ageMs: milliseconds(50, 600_000)
        .default(15_000)
        .describe("Maximum age of a batch. While two batches are waiting to be posted, it is at least 15 seconds."),
    })
    .prefault({})
    .describe("A batch is sealed when it reaches its limit of `transactions`, `bytes` or `blobs`, or the age `ageMs`."),
  mempool: z
    .strictObject({
      transactions: whole(16, 1_000_000).default(20_000).describe("Maximum number of waiting transactions."),
      bytes: whole(4_096, 2 ** 30)
        .default(8_388_608)
        .describe("Maximum total size of the waiting transactions."),
    })
    .prefault({})
    .describe("Limits on the transactions that are waiting to be executed."),
  quotas: z
    .strictObject({
      signerPercent: percent
        .default(2)
        .describe("Percentage of the capacity that one signer can use without a stake of its own."),
      ipPercent: percent
        .default(25)
        .describe(
          "Percentage of the capacity that one IP address can use without a stake of its own. One client can use " +
            "half of its address's share.",
        ),
      burstSeconds: z
        .number("Expected a number of seconds")
        .min(1, "Expected at least 1")
        .default(10)
        .describe("Number of seconds for which unused quota accumulates."),
      dailyGas: whole(1, Number.MAX_SAFE_INTEGER)
        .default(10_000_000_000)
        .describe("Gas that posting can use in a day before transactions need quota."),
      sponsored: z
        .array(whole(1, Number.MAX_SAFE_INTEGER))
        .default([])
        .describe(
          "IDs of games that you sponsor. A site also sponsors the sample games and `files.listed`. All sponsored " +
            "games share a quarter of the capacity.",
        ),
    })
    .prefault({})
    .describe(
      "Quotas divide the rollup's capacity, which is the execution time that layer 1's batch rate limit allows. " +
        "Transactions are free while less than half of the capacity is in use and posting has used less than " +
        "`dailyGas` gas that day. Beyond that, a transaction needs quota from staked COS or from a sponsored game. " +
        "Once the sequencer's balance is down to its gas reserve, only withdrawals and games in progress continue. " +
        "See docs/specification/sequencer.md#quotas.",
    ),
  fastStakes: z
    .array(
      z.strictObject({
        asset: whole(0, 2 ** 32 - 1).describe("Number of the asset, where 0 is BNB."),
        stake: amountSetting({ decimals: 18 })
          .refine((units) => units <= 10n ** 33n, "Expected at most 10^15 tokens")
          .describe("Maximum wager, in whole tokens with 18 decimals."),
      }),
    )
    .prefault([{ asset: 0, stake: 0.01 }])
    .describe(
      "Maximum wager at a fast table, for each asset. A fast table allows less than an hour per move, so its " +
        "players must trust this sequencer with their wagers. Assets that are not listed cannot be wagered at fast " +
        "tables.",
    ),
  wagers: z
    .boolean("Expected true or false")
    .default(true)
    .describe(
      "Set this to false to seat players only at free tables. Games that have already started are played to their " +
        "end.",
    ),
  perClient: whole(1, 1_000_000)
    .default(500)
    .describe(
      "Maximum number of transactions per second from one client. Requests without a token count as one client " +
        "per IP address. All clients at one address may send four times as many. This limit is checked before the " +
        "quotas.",
    ),
  seatSockets: whole(100, 1_000_000)
    .default(4_000)
    .describe(
      "Maximum number of WebSockets of seated players. Further players send their moves over HTTP. If you raise " +
        "it on a site, raise `proxy.connections` too. See docs/guides/operate/capacity.md#serve-a-full-rollup.",
    ),
  gasMarginPercent: z
    .union(
      [whole(0, 10_000), z.literal(false)],
      "Expected a percentage from 0 to 10000, or false to post no gas limits",
    )
    .default(50)
    .describe(
      "The sequencer posts each call to a game's rules with a gas limit that is this many percent above the gas " +
        "that it used, so that the batch rate limit charges less. It posts none if this is false, or during an " +
        "unknown hard fork.",
    ),
  threads: whole(1, 64).default(2).describe("Number of threads that recover the signers of transactions."),
  kzgThreads: whole(1, 16)
    .default(1)
    .describe(
      "Number of threads that compute KZG proofs for blobs. On a platform without the native KZG library, a blob " +
        "takes one or two seconds, so one thread handles about 500 transactions per second.",
    ),
  receipts: whole(1_000, 10_000_000).default(200_000).describe("Number of receipts to keep in memory."),
  maxUnposted: whole(1, 10_000)
    .default(64)
    .describe(
      "Maximum number of batches that can wait to be posted. At this limit, new transactions are rejected with " +
        "BUSY.",
    ),
  checkpointBytes: whole(10_000, 2 ** 40)
    .default(256_000_000)
    .describe(
      "Number of bytes written to the log between two checkpoints. A checkpoint saves the whole state, and " +
        "execution pauses until it is complete.",
    ),
  takeOver: z
    .boolean("Expected true or false")
    .default(false)
    .describe(
      "Set this to true for one start to confirm that no other sequencer with this key is running. The sequencer " +
        "asks for it if its log is empty, copied or restored, or lacks a batch that its key has posted. It then " +
        "continues from the latest batch on chain, and keeps the transactions in its own log. A process that " +
        "becomes a standby ignores it.",
    ),
});
