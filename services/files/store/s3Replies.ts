import { createHash } from "node:crypto";
import type { RelayerError } from "../../../runtime/errors";
import type { StoredObject } from "./bucket";
import { s3Failed, type S3Reply } from "./s3Client";

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/** One page of a listing. The objects have their full keys as names. */
export interface ListingPage {
  readonly objects: readonly StoredObject[];
  /** The continuation token, or undefined on the last page. */
  readonly next: string | undefined;
}

/** Returns the text of the first XML element with this name. */
function element(xml: string, name: string): string | undefined {
  const text = new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1];
  return text?.replace(/&(#?)(\w+);/g, (entity, numeric: string, value: string) =>
    numeric === "" ? (ENTITIES[value] ?? entity) : String.fromCodePoint(Number(`0${value}`)),
  );
}

const errorCodeOf = ({ bytes }: S3Reply): string | undefined => element(bytes.toString(), "Code");

/** True if the store itself says that an object does not exist. A proxy that has lost its route also returns 404. */
export const isNoSuchKey = (reply: S3Reply): boolean => reply.status === 404 && errorCodeOf(reply) === "NoSuchKey";

/** True if a reply's ETag is the MD5 hash of `bytes`. It is not for objects that were encrypted or uploaded in parts. */
export function hasEtagOf({ etag }: S3Reply, bytes: Uint8Array): boolean {
  return etag?.replaceAll('"', "").toLowerCase() === createHash("md5").update(bytes).digest("hex");
}

/** Creates the error for a reply that does not report the success of its request in S3's format. */
export function unexpectedReply(reply: S3Reply): RelayerError {
  const code = errorCodeOf(reply) ?? "with a body that is not S3's answer to the request";
  return s3Failed(
    `returned HTTP status ${reply.status} ${code}. Check its region, its keys and any proxy in front of it. Its url ` +
      "must have the form https://bucket.host, https://host/bucket or https://host/bucket/folder.",
  );
}

/** Parses the reply to `ListObjectsV2`. Throws STORE_UNAVAILABLE unless it is a complete listing for `prefix`. */
export function parseListing(reply: S3Reply, prefix: string): ListingPage {
  const xml = reply.bytes.toString();
  if (reply.status !== 200 || !xml.trimEnd().endsWith("</ListBucketResult>")) throw unexpectedReply(reply);
  const objects = xml.split("<Contents>").slice(1).map(parseEntry);
  const isTruncated = element(xml, "IsTruncated") === "true";
  const next = isTruncated ? element(xml, "NextContinuationToken") : undefined;
  const isValid = ({ name, size, writtenAt }: StoredObject): boolean =>
    name.startsWith(prefix) && Number.isSafeInteger(size) && !Number.isNaN(writtenAt);
  if ((isTruncated && !next) || !objects.every(isValid)) throw unexpectedReply(reply);
  return { objects, next };
}

const parseEntry = (xml: string): StoredObject => ({
  name: element(xml, "Key") ?? "",
  size: Number(element(xml, "Size")),
  writtenAt: Date.parse(element(xml, "LastModified") ?? ""),
});
