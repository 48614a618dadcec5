import * as z from "zod";
import { CID } from "../../protocol/files/cid";
import { publicHttpUrl } from "../../relayer/config/configSchema";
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

/** Schema of the service's own settings, documented in `../config.example.yaml`. */
export const filesSettings = z.strictObject({
  listed: z
    .record(
      z.string().regex(/^[1-9]\d{0,9}$/),
      z.string().regex(CID, "expected the manifest's CID, as `cos-gamenet publish` prints it"),
      "expected game IDs, each with its manifest's CID",
    )
    .default({}),
  listsAll: z.boolean().default(false),
  maxBytes: z.int("expected a whole number").min(0).default(2_000_000_000),
  owner: addressSetting.transform((value) => value.toLowerCase()).optional(),
  peers: z.array(serverOrigin).max(16).default([]),
  denylist: z
    .array(z.string(DENIED).regex(new RegExp(`${CID.source}|^(0|-?[1-9]\\d*),(0|-?[1-9]\\d*)$|^[1-9]\\d*$`), DENIED))
    .default([]),
  requestsPerSecond: z.int("expected a whole number").min(20).default(200),
  seeding: z
    .strictObject({
      address: z.ipv4("expected the public IPv4 address of this machine"),
      port: z.int().min(1).max(65_535),
      host: z.string().min(1).default("0.0.0.0"),
    })
    .optional(),
  s3: z
    .strictObject({
      url: publicHttpUrl,
      region: z.string().min(1).default("us-east-1"),
      accessKeyId: z.string().min(1),
      secretFile: z.string().min(1),
    })
    .optional(),
});

export const filesSection = filesSettings.extend({ port: portSetting }).prefault({});

export interface FilesConfig extends Readonly<z.output<typeof filesSettings>>, Listening, SharesDisk {
  readonly directory: string;
  /** Trusted reverse proxies. */
  readonly proxies: readonly string[];
  /** The file with the secret that signs the site's tokens. Without it, every client counts as anonymous. */
  readonly tokenSecretFile?: string | undefined;
}
