import * as z from "zod/mini";
import { NOSTR_PATH, parseJson, relayInfoSchema } from "../../protocol/nostr/nostr";
import { readAtMost } from "../files/fetchFile";
import { RelayError } from "./relayError";

const MAX_BYTES = 4_096;
const wornSchema = z.object({ uri: z.nullable(z.string()) });

/**
 * Fetches the public key of a Nostr relay's own key server, together with the chain ID and the `GameAssets` address
 * that it reads from.
 * @throws `NOSTR_RELAY_UNAVAILABLE` if the request fails.
 */
export async function relayInfo(origin: string): Promise<{ keyServer: string; chainId: number; assets: string }> {
  const { self: keyServer, ...realm } = await read(origin, "", relayInfoSchema);
  return { keyServer, ...realm };
}

/**
 * Returns the metadata URI of a wearable item, or `undefined` if the account does not own the item.
 * @throws `NOSTR_RELAY_UNAVAILABLE` if the request fails.
 */
export async function wornUri(origin: string, account: string, item: string): Promise<string | undefined> {
  return (await read(origin, `/wearables/${account}/${item}`, wornSchema)).uri ?? undefined;
}

async function read<Value>(origin: string, path: string, schema: z.ZodMiniType<Value>): Promise<Value> {
  const url = new URL(NOSTR_PATH + path, origin).href;
  const bytes = await readAtMost(url, MAX_BYTES, {}).catch((cause: unknown): never => {
    throw new RelayError("NOSTR_RELAY_UNAVAILABLE", { cause });
  });
  const value = bytes instanceof Uint8Array ? parseJson(schema, new TextDecoder().decode(bytes)) : undefined;
  if (value === undefined) throw new RelayError("NOSTR_RELAY_UNAVAILABLE");
  return value;
}
