import { z } from "zod";
import { CID } from "../../protocol/files/cid";
import { httpUrl } from "../../relayer/config/configSchema";
import type { Listening } from "../../runtime/http/listen";

/** Schema of the service's own settings, documented in `../config.example.yaml`. */
export const filesSettings = z.strictObject({
  listed: z
    .record(
      z.string().regex(/^[1-9]\d{0,9}$/),
      z.string().regex(CID, "give the manifest's CID, as `cos-gamenet publish` prints it"),
    )
    .default({}),
  listsAll: z.boolean().default(false),
  maxBytes: z.int("give a whole number").min(0).default(2_000_000_000),
  s3: z
    .strictObject({
      url: httpUrl,
      region: z.string().min(1).default("us-east-1"),
      accessKeyId: z.string().min(1),
      secretFile: z.string().min(1),
    })
    .optional(),
});

export interface FilesConfig extends Readonly<z.output<typeof filesSettings>>, Listening {
  readonly directory: string;
  /** Trusted reverse proxies. */
  readonly proxies: readonly string[];
}
