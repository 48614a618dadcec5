import * as z from "zod";
import { parseAddress } from "../protocol/input/address";
import { parseWhole } from "../protocol/input/amount";
import { DocumentError, parseDocument } from "../protocol/input/document";
import { fromText } from "../protocol/input/fromText";
import { InputError, tryParse } from "../protocol/input/inputError";
import { textAt } from "./inputFile";
import { TaskError } from "./taskError";

/** Maps each address to its target balance in wei. */
type FundingList = ReadonlyMap<string, bigint>;

const listSchema = z.record(z.string(), fromText(parseWhole)).transform((record, context): FundingList => {
  const list = new Map<string, bigint>();
  for (const [key, wei] of Object.entries(record)) {
    const refuse = (message: string): void => context.addIssue({ code: "custom", path: [key], message });
    const address = tryParse(() => parseAddress(key));
    if (address instanceof InputError) refuse(address.message);
    else if (list.has(address)) refuse("this address is already listed. Remove one of its two amounts.");
    else list.set(address, wei);
  }
  return list;
});

/** Reads the file that `--list` names. */
export async function readFundingList(path: string): Promise<FundingList> {
  const text = textAt("list", path);
  const refusal = (cause: string): string =>
    `--list ${path}: cannot read a funding list, which maps addresses to amounts in wei, from this file. Use the ` +
    `file that \`init\` wrote after the deployment.\n${cause}`;
  if (text.trim() === "") throw new TaskError(refusal("The file is empty."));
  try {
    return parseDocument(text, listSchema, "json");
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    throw new TaskError(refusal(error.message), error);
  }
}
