import { createHash } from "node:crypto";
import { AwsClient } from "aws4fetch";
import { HttpError, type ErrorLog } from "../../../runtime/http/httpError";
import { limitConnectionReuse } from "../../../sdk/transport/connectionReuse";
import type { Bucket, StoredObject } from "./bucket";

const REQUEST_MS = 20_000;
const RETRIES = 3;
/** Maximum number of pages in a listing. Each page has up to 1,000 objects. */
const MAX_PAGES = 10_000;

export interface S3Settings {
  /** URL of the bucket, with its name in the host or as the path. */
  readonly url: string;
  readonly region: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
}

/**
 * Returns the text of an XML element. Only `&amp;` is unescaped, because our object names contain no markup, while a
 * continuation token may contain an ampersand.
 */
const element = (xml: string, name: string): string | undefined =>
  new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1]?.replaceAll("&amp;", "&");

/** Opens a bucket of an S3-compatible store, which several processes may share. Its functions throw STORE_UNAVAILABLE. */
export function s3Bucket({ url, ...credentials }: S3Settings, log: ErrorLog): Bucket {
  limitConnectionReuse();
  const client = new AwsClient({ ...credentials, service: "s3", retries: RETRIES });
  const base = url.replace(/\/+$/, "");
  /** Sends a signed request to the object store. Resolves to undefined if the object does not exist. */
  async function ask(method: string, path: string, body: Uint8Array | null = null) {
    try {
      // The hash is signed, so the store rejects content that was changed in transit.
      const hash = createHash("sha256").update(body ?? "");
      const headers = { "x-amz-content-sha256": hash.digest("hex"), "accept-encoding": "identity" };
      const signal = AbortSignal.timeout(REQUEST_MS);
      const response = await client.fetch(`${base}/${path}`, {
        method,
        headers,
        body: body as Uint8Array<ArrayBuffer> | null,
        signal,
        redirect: "error",
      });
      const bytes = Buffer.from(await response.arrayBuffer());
      if (response.ok) return { bytes, size: Number(response.headers.get("content-length")) };
      const code = element(`${bytes}`, "Code");
      if (response.status === 404 && code !== "NoSuchBucket") return undefined;
      throw new Error(
        `files.s3 returned HTTP status ${response.status} ${code ?? ""}. Check its url, region and keys.`,
      );
    } catch (error) {
      log.error({ error }, "object store failed");
      throw new HttpError(503, "STORE_UNAVAILABLE", "This file server's object store is unavailable. Try again later.");
    }
  }
  return {
    async list(folder) {
      const found = [] as StoredObject[];
      const query = new URLSearchParams({ "list-type": "2", prefix: `${folder}/` });
      for (let page = 0; page < MAX_PAGES; page++) {
        const xml = `${(await ask("GET", `?${query}`))?.bytes}`;
        for (const entry of xml.split("<Contents>").slice(1)) {
          const [key, size, time] = ["Key", "Size", "LastModified"].map((name) => element(entry, name));
          const name = `${key}`.slice(folder.length + 1);
          if (name !== "") found.push({ name, size: Number(size), writtenAt: Date.parse(`${time}`) });
        }
        if (element(xml, "IsTruncated") !== "true") break;
        query.set("continuation-token", `${element(xml, "NextContinuationToken")}`);
      }
      return found;
    },
    sizeOf: async (path) => (await ask("HEAD", path))?.size,
    get: async (path) => (await ask("GET", path))?.bytes,
    put: async (path, bytes) => void (await ask("PUT", path, bytes)),
    delete: async (path) => void (await ask("DELETE", path)),
  };
}
