import { randomUUID } from "node:crypto";
import { globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { configError } from "../../../runtime/config/settings";
import { address } from "../../../runtime/json";
import { requireKnownJson } from "../../../runtime/version";
import { keepOutOfGit } from "../../../sdk/store/gitIgnore";
import type { HomeNetwork, NetworkUse } from "./homeNetwork";

// A mark is the file `<name>.network` next to a key's `<name>.json`, and records the network that the key serves. It
// states the key's address, so it stays valid if the keystore is renamed, and does not apply to a new key of that name.

const EXTENSION = ".network";

const lowerCaseAddress = address.transform((value) => value.toLowerCase());
const markSchema = z.object({
  address: lowerCaseAddress,
  chainId: z.int().positive().transform(BigInt),
  gateway: lowerCaseAddress.optional(),
});

export interface NetworkMark extends NetworkUse {
  /** The key's address, in lower case. */
  readonly address: string;
}

/**
 * Returns all marks in a folder.
 * @throws CONFIG_INVALID if one of them is unreadable or damaged, or DATA_TOO_NEW if a newer release wrote it.
 */
export const marksIn = (folder: string): readonly NetworkMark[] =>
  globSync(`*${EXTENSION}`, { cwd: folder }).map((name) => readMark(join(folder, name)));

export const marksOf = (folder: string, key: string): readonly NetworkMark[] =>
  marksIn(folder).filter((mark) => mark.address === key.toLowerCase());

function readMark(path: string): NetworkMark {
  const text = orDamaged(path, () => readFileSync(path, "utf8"));
  requireKnownJson(`The record ${path}`, text);
  return { ...orDamaged(path, () => markSchema.parse(JSON.parse(text))), source: path };
}

function orDamaged<Value>(path: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    const problem = `${path}: This record of a key's network cannot be read.`;
    throw configError([`${problem} Check its permissions, or restore it from a backup.`], error);
  }
}

/** Records a key's network, or adds the gateway to its mark. The caller must have checked that the two agree. */
export function markKey(
  folder: string,
  key: { readonly name: string; readonly address: string },
  { chainId, gateway }: HomeNetwork,
): void {
  const [known] = marksOf(folder, key.address);
  if (known !== undefined && (known.gateway !== undefined || gateway === undefined)) return;
  const path = known?.source ?? join(folder, `${key.name}${EXTENSION}`);
  const text = JSON.stringify({ address: key.address, chainId: Number(chainId), gateway });
  const draft = `${path}.${randomUUID()}`;
  keepOutOfGit(path, 0o700);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  // A mark is no secret, and the relayer may run as another user than the one that wrote it.
  writeFileSync(draft, `${text}\n`, { mode: 0o644, flush: true });
  renameSync(draft, path);
}
