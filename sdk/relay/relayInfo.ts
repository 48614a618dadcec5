import * as z from "zod/mini";
import { RELAY_PATH, parseJson, relayInfoSchema } from "../../protocol/world/relay";
import { RelayError } from "./relayError";

const TIMEOUT_MS = 10_000;
const MOST_BYTES = 4_096;
const wornSchema = z.object({ uri: z.nullable(z.string()) });

/** Returns a relay's own key host, and the chain and `GameAssets` that it reads. Throws RELAY_SILENT. */
export async function relayInfo(origin: string): Promise<{ keyHost: string; chainId: number; assets: string }> {
  const { self: keyHost, ...realm } = await read(origin, "", relayInfoSchema);
  return { keyHost, ...realm };
}

/** Returns the URI of an item's metadata; undefined unless the account holds the item. Throws RELAY_SILENT. */
export async function wornUri(origin: string, account: string, item: string): Promise<string | undefined> {
  return (await read(origin, `/wearables/${account}/${item}`, wornSchema)).uri ?? undefined;
}

async function read<Value>(origin: string, path: string, schema: z.ZodMiniType<Value>): Promise<Value> {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  try {
    const reader = (await fetch(new URL(RELAY_PATH + path, origin), { signal })).body?.getReader();
    const bytes: number[] = [];
    for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
      if (bytes.length + part.value.length <= MOST_BYTES) bytes.push(...part.value);
      else await reader?.cancel();
    }
    const value = parseJson(schema, new TextDecoder().decode(new Uint8Array(bytes)));
    if (value !== undefined) return value;
  } catch (cause) {
    throw new RelayError("RELAY_SILENT", { cause });
  }
  throw new RelayError("RELAY_SILENT");
}
