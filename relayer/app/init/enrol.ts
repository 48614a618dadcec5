import { Scalar, isSeq } from "yaml";
import { cleanText } from "../../../protocol/input/text";
import { editableYaml } from "../../../runtime/config/editableYaml";
import { configError } from "../../../runtime/config/settings";

/**
 * Adds an address to the YAML settings file of a network that has not been deployed yet. If the setting `key` is a
 * list, the address is appended. If it is empty, it is set to the address. Comments in the file are preserved.
 * @throws CONFIG_INVALID if the setting already holds a different address, or if the file cannot be edited.
 */
export async function enrol(file: string, key: string, address: string): Promise<void> {
  const { document: values, save } = editableYaml(file);
  const present: unknown = values.get(key);
  // Quote the address, because other YAML parsers would read it as a hexadecimal number.
  const entry = Object.assign(new Scalar(address), { type: Scalar.QUOTE_DOUBLE });
  const isOwn = (value: unknown): boolean => cleanText(String(value)).toLowerCase() === address.toLowerCase();
  if (isSeq(present)) {
    if (present.items.some(isOwn)) return;
    present.flow = false;
    present.add(entry);
  } else if (isOwn(present)) return;
  else if ((present ?? "") === "") {
    values.set(key, address);
  } else {
    throw configError([
      `${file}: ${key} is already set to ${String(present)}. Clear the value, or use the keystore of that account.`,
    ]);
  }
  await save();
}
