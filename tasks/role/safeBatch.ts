import { existsSync } from "node:fs";
import { id as hashOf, type Provider } from "ethers";
import * as z from "zod";
import { SAFE } from "../../protocol/abi/safe";
import { parseAddress } from "../../protocol/input/address";
import { decodeText } from "../../protocol/input/decodeText";
import { DocumentError, parseDocument } from "../../protocol/input/document";
import { fromText } from "../../protocol/input/fromText";
import { ContractClient } from "../../sdk/chain/contractClient";
import { fileAt } from "../inputFile";
import { TaskError } from "../taskError";
import type { Call } from "../transactions/submit";
import { writeTaskFile } from "../fileChanges";

interface Transaction {
  readonly to: string;
  readonly value: string;
  readonly data: string;
}

/** A batch file for the Safe Transaction Builder, the app that lets a Safe make several calls in one transaction. */
export interface SafeBatch {
  readonly version: "1.0";
  readonly chainId: string;
  /** Creation time, in Unix milliseconds. */
  readonly createdAt: number;
  readonly meta: {
    readonly name: string;
    readonly description: string;
    readonly createdFromSafeAddress: string;
    /**
     * The Safe's nonce when the file was written. If the nonce has increased since, the calls may already have been
     * executed.
     */
    readonly safeNonce: string;
    /** Checksum of the file. Without it, the Transaction Builder warns that the file was modified. */
    readonly checksum?: string;
  };
  readonly transactions: readonly Transaction[];
}

/** Adds a call to a batch file, and creates the file if needed. Throws if its calls may already have been executed. */
export async function addToBatch(
  path: string,
  { provider, chainId, safe }: { readonly provider: Provider; readonly chainId: bigint; readonly safe: string },
  what: string,
  { to, data, value = 0n }: Call,
): Promise<SafeBatch> {
  const present = load(path);
  if (present !== undefined && (present.chainId !== `${chainId}` || present.meta.createdFromSafeAddress !== safe)) {
    throw new TaskError(
      `The --safe file ${path} is for ${present.meta.createdFromSafeAddress} on chain ${present.chainId}, but this ` +
        `call is for ${safe} on chain ${chainId}. Use another file.`,
    );
  }
  const safeNonce = await nonceOf(provider, safe);
  if (present !== undefined && present.meta.safeNonce !== safeNonce) {
    throw new TaskError(
      `The Safe has made a transaction since ${path} was written, so the calls in that file may have been ` +
        "executed. Use another file for --safe, or they could run twice.",
    );
  }
  const before = present?.transactions ?? [];
  if (before.some((each) => each.to === parseAddress(to) && each.data.toLowerCase() === data.toLowerCase())) {
    throw new TaskError(`The --safe file ${path} has this call already. Delete the file to start over.`);
  }
  const unsigned: SafeBatch = {
    ...present,
    version: "1.0",
    chainId: `${chainId}`,
    createdAt: Date.now(),
    meta: {
      ...present?.meta,
      name: present?.meta.name ?? "COS GameNet",
      description: [present?.meta.description, what].filter((each) => each !== undefined).join("; "),
      createdFromSafeAddress: safe,
      safeNonce,
    },
    transactions: [...before, { to, value: `${value}`, data }],
  };
  const batch = { ...unsigned, meta: { ...unsigned.meta, checksum: checksumOf(unsigned) } };
  await writeTaskFile(path, `${JSON.stringify(batch, undefined, 2)}\n`);
  return batch;
}

/**
 * Returns the Safe's nonce. If the address has no code yet, returns its transaction count, which is 0 for an undeployed
 * Safe.
 */
async function nonceOf(provider: Provider, safe: string): Promise<string> {
  if ((await provider.getCode(safe)) === "0x") return `${await provider.getTransactionCount(safe)}`;
  try {
    return `${await new ContractClient(safe, SAFE, provider).read("nonce", [])}`;
  } catch (error) {
    throw new TaskError(
      `This call must be made by ${safe}, which is not a Safe. Run the command without --safe.`,
      error,
    );
  }
}

/** The Transaction Builder has more keys than these, and they are kept. */
const storedBatch = z.looseObject({
  chainId: z.string(),
  meta: z.looseObject({
    name: z.string().optional(),
    description: z.string().optional(),
    createdFromSafeAddress: fromText(parseAddress),
    safeNonce: z.string("missing, so it is unknown whether these calls have been executed."),
  }),
  transactions: z.array(z.looseObject({ to: fromText(parseAddress), value: z.string(), data: z.string() })),
});

function load(path: string): z.output<typeof storedBatch> | undefined {
  if (!existsSync(path)) return undefined;
  const text = decodeText(fileAt("safe", path, "document"));
  try {
    return parseDocument(text, storedBatch, "json");
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    throw new TaskError(
      `The --safe file ${path} is not a Safe Transaction Builder file that a task wrote. Correct it, or use ` +
        `another file.\n${error.message}`,
      error,
    );
  }
}

/**
 * Computes the Transaction Builder's checksum. It covers the whole file except the checksum itself and the batch's
 * name, which users can edit.
 */
export function checksumOf({ meta: { checksum: _, ...meta }, ...rest }: SafeBatch): string {
  return hashOf(canonical({ ...rest, meta: { ...meta, name: null } }));
}

/**
 * Serializes a value in the Transaction Builder's canonical form, in which an object's sorted keys precede its values:
 * `{["a","b"]1,2,}`.
 */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join(",")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const entries = Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1));
  const keys = JSON.stringify(entries.map(([key]) => key));
  return `{${keys}${entries.map(([, inner]) => `${canonical(inner)},`).join("")}}`;
}
