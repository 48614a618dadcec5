import * as z from "zod";
import { CID } from "../../protocol/files/cid";
import { publicHttpUrl } from "../../relayer/config/valueSchemas";
import { addressSetting } from "../../runtime/config/values";
import type { SharesDisk } from "../../runtime/files/diskReserve";
import type { Listening } from "../../runtime/http/listen";
import { portSetting } from "../site/sharedSettings";

const ORIGIN = "expected an origin without path or password, such as https://play.example";
const DENIED = 'expected a CID, a creation ID or a quoted parcel such as "3,-2"';

/** Schema of a file server's origin. Origins are published, so they must not contain a password. */
export const serverOrigin = z
  .string()
  .regex(/^https?:\/\/[^/@?#]+\/?$/, ORIGIN)
  .refine((value) => URL.canParse(value), ORIGIN)
  .transform((value) => new URL(value).origin);

/** Schema of the service's own settings. */
export const filesSettings = z.strictObject({
  listed: z
    .record(
      z.string().regex(/^[1-9]\d{0,9}$/),
      z.string().regex(CID, "expected the manifest's CID, as `cos-gamenet publish` prints it"),
      "expected game IDs, each with its manifest's CID",
    )
    .default({})
    .meta({
      description:
        "Games that the site shows on its home page and sponsors. Each game ID maps to the CID of the manifest " +
        "that you have reviewed. Only listed games and the sample games can be played for wagers.",
      example: { 7: "bafkreidogqfzz75tpkmjzjke425xqcrmpcib2p5tg44hnbirumdbpl5adu" },
    }),
  listsAll: z
    .boolean()
    .default(false)
    .describe("Set this to true to list every game that anyone publishes. Use it only on a private network."),
  maxBytes: z
    .int("expected a whole number")
    .min(0)
    .default(2_000_000_000)
    .describe(
      "Maximum total size of the stored files, in bytes. For the order in which files are evicted, see " +
        "docs/specification/services/files.md#storage-priorities.",
    ),
  owner: addressSetting
    .transform((value) => value.toLowerCase())
    .optional()
    .meta({
      description: "Account whose parcels, creations and listed files are never evicted.",
      example: "0x1111111111111111111111111111111111111111",
    }),
  peers: z
    .array(serverOrigin)
    .max(16)
    .prefault([])
    .describe(
      "Other file servers from which missing files are copied. They are also used while this one is unavailable. " +
        "This list and `denylist` are published at /file-server.",
    ),
  denylist: z
    .array(z.string(DENIED).regex(new RegExp(`${CID.source}|^(0|-?[1-9]\\d*),(0|-?[1-9]\\d*)$|^[1-9]\\d*$`), DENIED))
    .default([])
    .describe(
      "Content that this server deletes and rejects. Each entry is a CID, a creation ID or a quoted parcel, such " +
        'as "3,-2".',
    ),
  requestsPerSecond: z
    .int("expected a whole number")
    .min(20)
    .default(200)
    .describe(
      "Maximum number of requests per second from one client. Every 100 kB transferred counts as one more " +
        "request. Bursts can be 60 times as large. All clients at one IP address can send twice as many requests.",
    ),
  seeding: z
    .strictObject({
      address: z
        .ipv4("expected the public IPv4 address of this machine")
        .describe("This machine's public IPv4 address."),
      port: z.int().min(1).max(65_535).describe("Port to listen on."),
      host: z.string().min(1).default("0.0.0.0").describe("IP address to listen on."),
    })
    .optional()
    .meta({
      description: "Enables seeding over BitTorrent.",
      example: { address: "203.0.113.7", port: 6_881, host: "0.0.0.0" },
    }),
  s3: z
    .strictObject({
      url: publicHttpUrl.describe(
        "URL of the bucket, in the form https://bucket.host, https://host/bucket or https://host/bucket/folder.",
      ),
      region: z.string().min(1).default("us-east-1").describe("Region of the bucket."),
      accessKeyId: z.string().min(1).describe("ID of the access key."),
      secretFile: z.string().min(1).describe("Path of a file with the secret of the access key."),
    })
    .optional()
    .meta({
      description:
        "Stores files in an S3-compatible bucket instead of on disk. Several sites can share the bucket. Keep it " +
        "private, because files must be served with the security headers that this service sets. A bucket that " +
        "keeps old versions needs a lifecycle rule that deletes them.",
      example: {
        url: "https://s3.example/bucket",
        region: "us-east-1",
        accessKeyId: "site",
        secretFile: "keys/s3.secret",
      },
    }),
});

export const filesSection = filesSettings
  .extend({ port: portSetting })
  .prefault({})
  .describe("The file server, which stores game boards, the content of the 3D world and users' files.");

export interface FilesConfig extends Readonly<z.output<typeof filesSettings>>, Listening, SharesDisk {
  readonly directory: string;
  /** Trusted reverse proxies. */
  readonly proxies: readonly string[];
  /** The file with the secret that signs the site's tokens. Without it, every client counts as anonymous. */
  readonly tokenSecretFile?: string | undefined;
}
