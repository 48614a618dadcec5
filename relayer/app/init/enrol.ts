import { readFile, writeFile } from "node:fs/promises";
import { Scalar, isSeq, parseDocument } from "yaml";
import { configError } from "../../../runtime/config/settings";

/**
 * Enters an address into the values of a network that is not deployed yet: it joins a list, or fills an empty value.
 * Comments stay. Throws CONFIG_INVALID if the value is another address.
 */
export async function enrol(file: string, key: string, address: string): Promise<void> {
  const values = parseDocument(await readFile(file, "utf8"), { schema: "failsafe" });
  const present: unknown = values.get(key);
  // Quoted, or other readers would take it for a number.
  const entry = Object.assign(new Scalar(address), { type: Scalar.QUOTE_DOUBLE });
  const isOwn = (value: unknown): boolean => String(value).toLowerCase() === address.toLowerCase();
  if (isSeq(present)) {
    if (present.items.some(isOwn)) return;
    present.flow = false;
    present.add(entry);
  } else if (isOwn(present)) return;
  else if ((present ?? "") === "") values.set(key, address);
  else
    throw configError([
      `${file}: ${key} is already set to ${String(present)}. Clear the value, or use the keystore of that account.`,
    ]);
  await writeFile(file, values.toString({ lineWidth: 0 }));
}
