import * as z from "zod";
import { trustedProxies } from "../../runtime/config/trustedProxies";
import { addressSetting } from "../../runtime/config/values";
import { chainName, chainSchema } from "./chainSchema";
import { keySchema } from "./keySchema";
import { sequencerSchema } from "./sequencerSchema";
import { httpUrl, milliseconds, publicHttpUrl, whole } from "./valueSchemas";

/** The store's file if the configuration does not name a store. */
export const DEFAULT_SQLITE = "relayer.sqlite";

const port = z
  .int("Expected a port number")
  .min(0, "Expected a port from 0 to 65535")
  .max(65_535, "Expected a port from 0 to 65535");

const rollup = z.strictObject({
  pollMs: milliseconds(10, 60_000)
    .default(2_000)
    .describe("Shortest interval between two reads of the rollup contract, in milliseconds."),
  directory: z
    .string()
    .min(1)
    .default("data/rollup")
    .describe(
      "Directory of the re-executed layer 2 state. Each process needs its own. You can delete it while the " +
        "process is stopped, because the state is rebuilt at the next start.",
    ),
  // The pages of the largest batch must fit, because a follower passes over them several times.
  cacheMegabytes: whole(128, 1_048_576)
    .default(512)
    .describe(
      "Size of the in-memory cache for the layer 2 state, in megabytes. 512 MB holds about one million accounts, " +
        "or two million if snapshots are disabled. The rest of the state overflows into a temporary file in " +
        "`directory`.",
    ),
  snapshots: z
    .union([z.string().min(1), z.literal(false)], "Expected a directory, or false to write no snapshots")
    .default("data/snapshots")
    .describe(
      "Directory for snapshots of the final state, from which new nodes start instead of executing all history. " +
        "The two newest are retained. Each process needs its own directory. If you set this to false, no snapshots " +
        "are written, and L1 queue entries are never pruned.",
    ),
  snapshotHours: z
    .int("Expected a whole number of hours")
    .min(1, "Expected at least 1 hour")
    .max(8_760, "Expected at most 8760")
    .default(24)
    .describe("Interval between snapshots, in hours."),
  peers: z
    .array(httpUrl)
    .default([])
    .meta({
      description:
        "Nodes to ask, in addition to the top-level `peers`, for snapshots and for L1 queue entries whose logs " +
        "the RPC endpoints no longer have. Their responses are verified against the chain.",
      example: ["https://rollup.example.org"],
    }),
  payout: addressSetting.optional().meta({
    description: "Address that receives the challenger's rewards. Defaults to the sender account.",
    example: "0x…",
  }),
  freeze: z
    .boolean("Expected true or false")
    .default(true)
    .describe(
      "Whether the challenger freezes the rollup as soon as the contract allows it, which is once the sequencer " +
        "has been overdue for a whole challenge period. Freezing is permanent, and lets all players withdraw on " +
        "layer 1.",
    ),
  sequencer: sequencerSchema
    .optional()
    .describe("Settings of the sequencer role. See docs/specification/relayer.md#sequencer-settings."),
});

/**
 * The schema of the configuration file. It validates each value on its own and does not check for conflicts between
 * settings.
 */
export const documentSchema = z.strictObject({
  operator: z
    .string("Expected a name for logs and metrics")
    .min(1, "Expected a name for logs and metrics")
    .meta({ description: "Name of this operator in logs and metrics.", example: "example-operator" }),
  roles: z
    .strictObject({
      attestor: z
        .boolean()
        .default(false)
        .meta({ description: "Verifies cross-chain messages and signs their lane headers.", example: true }),
      deliverer: z
        .boolean()
        .default(false)
        .meta({
          description:
            "Collects a quorum of signatures and delivers the messages to their target chain. This role needs no " +
            "stake and no `signer`, so it can run on its own.",
          example: true,
        }),
      watchtower: z
        .boolean()
        .default(false)
        .describe(
          "Stores the latest channel states that players submit, and responds to disputes for players who are " +
            "offline. Requires `send` and `sender`.",
        ),
      certifier: z
        .boolean()
        .optional()
        .meta({
          description:
            "Re-executes every rollup batch and signs the valid ones. Requires `signer`. If `send` is true, it " +
            "also submits a quorum of signatures to the rollup contract. Enabled by default for an attestor that " +
            "has the home chain.",
          example: true,
        }),
      challenger: z
        .boolean()
        .optional()
        .meta({
          description:
            "Re-executes every rollup batch and submits fraud proofs against invalid ones, which earns half of " +
            "the poster's bond. Requires `send` and `sender`, but not `signer`, so it can run on its own. Enabled " +
            "by default for an attestor that has the home chain, if `send` is true.",
          example: true,
        }),
      sequencer: z
        .boolean()
        .default(false)
        .describe(
          "Orders, executes and posts layer 2 transactions. Requires `send` and `sender`, whose account must be " +
            "admitted as a sequencer and have paid the bond.",
        ),
    })
    .prefault({})
    .describe("Roles that this process performs. A process without roles only serves the HTTP API from its database."),
  send: z
    .boolean("Expected true or false")
    .default(false)
    .describe(
      "The relayer sends no transactions and spends no gas until this is true. A deliverer then takes turns with " +
        "the other validators to deliver messages, move standby validators into the active set, publish new signer " +
        "sets (epochs), relay them to the other chains' gateways, and record liveness checks.",
    ),
  submitEvidence: z
    .boolean("Expected true or false")
    .optional()
    .meta({
      description:
        "The relayer always stores evidence of validators' misbehavior and raises an alert. If this is true, it " +
        "also submits the proof, which gets the validator slashed. It pays the gas, receives no reward, and never " +
        "reports its own validator. Requires `send`, `sender`, the home chain, and the deliverer, certifier or " +
        "challenger role. Enabled by default for an attestor or a certifier that sends on the home chain. Any " +
        "other relayer could report its own operator.",
      example: true,
    }),
  chains: z
    .array(chainSchema)
    .min(1, "Expected at least one chain")
    .describe(
      "The chains that this process reads. The home chain alone is enough. Without the home chain, the process " +
        "publishes no epochs, records no liveness checks and cannot run the layer 2 roles.",
    ),
  lanes: z
    .array(z.tuple([chainName, chainName], "Expected two chain names, such as [bsc, games]"))
    .optional()
    .meta({
      description:
        "Pairs of chains between which messages are relayed, in both directions. By default, the home chain is " +
        "paired with every other chain.",
      example: [["bsc", "games"]],
    }),
  rollup: rollup.prefault({}).describe("Settings of the layer 2 roles, such as the certifier and the challenger."),
  signer: keySchema.optional().meta({
    description:
      "Key that signs lane headers, signer rotations and batch certificates. Create it with `relayer keys new`. " +
      "Without a password file, the relayer prompts for the password. The environment variable " +
      "RELAYER_SIGNER_PASSWORD_FILE overrides `passwordFile`.",
    example: { keystore: "keys/signer.json", passwordFile: "keys/signer.password" },
  }),
  nextSigner: keySchema.optional().meta({
    description:
      "The key that replaces `signer` during a key rotation, in any of the same forms. The relayer uses each of " +
      "the two keys for the epochs that contain it. `relayer status` says when the old key can be removed.",
    example: { keystore: "keys/signer-2.json", passwordFile: "keys/signer-2.password" },
  }),
  sender: keySchema.optional().meta({
    description:
      "Key that sends transactions and pays for their gas, in any of the forms of `signer`. Keep only enough " +
      "funds in this account for a few days. The environment variable RELAYER_SENDER_PASSWORD_FILE overrides " +
      "`passwordFile`.",
    example: { keystore: "keys/sender.json", passwordFile: "keys/sender.password" },
  }),
  store: z
    .union(
      [
        z.strictObject({ sqlite: z.string().min(1).describe("Path of a SQLite file, which serves one process.") }),
        z.strictObject({
          postgres: z
            .string()
            .min(1)
            .meta({
              description:
                "URL of a database that several of your processes can share, instead of `sqlite`. You can also set " +
                "DATABASE_URL. Processes that share a sender account must have the same roles, and only one of them " +
                "sends at a time. A connection to another host uses verified TLS. For a private certificate " +
                "authority, add `?sslrootcert=keys/database-ca.pem` to the URL.",
              example: "postgres://user:password@host:5432/database",
            }),
        }),
      ],
      "Expected either sqlite: <path> or postgres: <url>",
    )
    .default({ sqlite: DEFAULT_SQLITE })
    .meta({ description: "The relayer's database.", example: { sqlite: "data/relayer.sqlite" } }),
  api: z
    .strictObject({
      host: z
        .string()
        .min(1)
        .default("127.0.0.1")
        .meta({ description: "IP address to listen on.", example: "0.0.0.0" }),
      port: port.default(7_400).describe("Port to listen on."),
      publicUrl: publicHttpUrl.optional().meta({
        description: "URL at which other validators reach this server.",
        example: "https://relayer.example.org",
      }),
      channels: z
        .boolean("Expected true or false")
        .default(false)
        .describe(
          "Lets a process without roles accept channel states for the watchtower of another process on the same " +
            "database.",
        ),
      proxies: trustedProxies.meta({
        description:
          "IP addresses or CIDR ranges of the reverse proxies in front of this process, such as nginx. The rate " +
          "limits per IP address use the X-Forwarded-For header only if it comes from one of these.",
        example: ["10.0.0.2"],
      }),
    })
    .prefault({})
    .describe("The HTTP server for signatures, health checks and metrics."),
  peers: z
    .strictObject({
      static: z
        .array(httpUrl)
        .default([])
        .meta({ description: "Fixed list of URLs.", example: ["https://relayer.other.example"] }),
      fromRegistry: z
        .boolean()
        .default(false)
        .meta({
          description:
            "Whether to use the public URLs in the validator registry. A URL that resolves to a private IP " +
            "address is used only if its host also appears in `static`, or in a relayer's `api.publicUrl`.",
          example: true,
        }),
    })
    .prefault({})
    .describe("The relayers of other validators, from which signatures are fetched. You can combine both settings."),
  logLevel: z
    .enum(["trace", "debug", "info", "warn", "error"], "Expected trace, debug, info, warn or error")
    .default("info")
    .describe("Minimum level of log messages, which is trace, debug, info, warn or error."),
});

/**
 * A parsed configuration file whose values are individually valid. Conflicts between settings have not been checked
 * yet.
 */
export type ConfigFile = z.output<typeof documentSchema>;
