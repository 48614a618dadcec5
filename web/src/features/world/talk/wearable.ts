import * as v from "valibot";
import { CID, cidIn } from "../../../../../protocol/files/cid";
import { MAX_BYTES, parseFile, whole } from "../../../../../protocol/files/scene";
import { fetchBlock, fetchFile, type FileServers } from "../../../../../sdk/files/fetchFile";
import { WEARABLE, readModels, type Part } from "../models/readModels";

const itemSchema = v.object({
  name: v.string(),
  model: v.optional(v.object({ cid: v.pipe(v.string(), v.regex(CID)), size: whole(1, WEARABLE.BYTES) })),
});
const manifestSchema = v.object({ items: v.array(v.object({ ...itemSchema.entries, number: whole() })) });

/**
 * Loads the wearable that an item's URI points to, which is either a creation or an item in a game's manifest. Returns
 * undefined if the URI does not point to a valid wearable.
 */
export async function readWearable(
  servers: FileServers,
  uri: string,
): Promise<{ name: string; parts: readonly Part[] } | undefined> {
  const [file = "", index] = uri.split("#/items/");
  const cid = cidIn(file);
  if (cid === undefined) return undefined;
  try {
    const bytes = await fetchBlock(servers, cid, MAX_BYTES.json);
    const item = index
      ? parseFile(manifestSchema, bytes)?.items.find(({ number }) => number === Number(index) + 1)
      : parseFile(itemSchema, bytes);
    return (
      item?.model && { name: item.name, parts: readModels([{ bytes: await fetchFile(servers, item.model) }], WEARABLE) }
    );
  } catch {
    return undefined;
  }
}
