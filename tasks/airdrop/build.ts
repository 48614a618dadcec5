import { existsSync, statSync } from "node:fs";
import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { counted } from "../../protocol/counted";
import { decodeText } from "../../protocol/input/decodeText";
import { cleanText } from "../../protocol/input/text";
import { airdropFile, writeAirdropFile, type AirdropFile } from "../../protocol/token/airdropList";
import { print } from "../../sdk/terminal";
import { fileAt } from "../parseValues";
import { TaskError } from "../taskError";
import { ListError } from "./list/listError";
import { parseRecipientList, type ListOptions, type RecipientList } from "./list/recipientList";
import { withJsonFlag } from "../jsonFlag";
import { writeTaskFile } from "../fileChanges";

interface BuildArgs {
  readonly csv: string;
  readonly out: string;
  readonly unit: string;
  readonly accountColumn?: string;
  readonly amountColumn?: string;
  readonly decimalMark?: string;
  readonly quiet?: boolean;
}

const PREVIEW_ROWS = 5;

withJsonFlag(
  task("airdrop:build", "Builds the Merkle tree of an airdrop round from a CSV file. The output is deterministic"),
  ({ root, total, entries }: AirdropFile) => ({ root, total, accounts: entries.length }),
)
  .addParam("csv", "Path of the CSV file, with an address and an amount on each line")
  .addOptionalParam("accountColumn", "Heading or number of the column of recipients, if several have addresses")
  .addOptionalParam("amountColumn", "Heading or number of the column of amounts, if several have numbers")
  .addOptionalParam("decimalMark", `"point" or "comma". Without it, amounts such as 25.000 and 1,000 are refused`)
  .addOptionalParam("unit", `Unit of the amounts: "cos" or "wei"`, "cos")
  .addParam("out", "Path of the JSON file to write, which contains the root, the total and the proofs")
  .addFlag("quiet", "Print only errors")
  .setAction(async (args: BuildArgs): Promise<AirdropFile> => {
    const say = args.quiet === true ? (): void => undefined : print;
    const list = await readList(args);
    if (isSameFile(args.csv, args.out)) {
      throw new TaskError(`--out ${args.out} is the list itself. Choose another file.`);
    }
    say(previewOf(list));
    const file = airdropFile(list.entries);
    try {
      await writeTaskFile(args.out, writeAirdropFile(file));
    } catch (cause) {
      throw new TaskError(`--out ${args.out}: the file cannot be written. Check its folder and permissions.`, cause);
    }
    say(`${counted(file.entries.length, "account")}, ${formatEther(file.total)} COS in total`);
    say(`root ${file.root}`);
    say(`Tree written to ${args.out}. Publish it together with the list, then open the round with airdrop:open.`);
    return file;
  });

async function readList({ csv, unit, decimalMark, accountColumn, amountColumn }: BuildArgs): Promise<RecipientList> {
  const options = { unit: unitOf(unit), decimalMark: decimalMarkOf(decimalMark), accountColumn, amountColumn };
  try {
    return parseRecipientList(decodeText(await fileAt("csv", csv)), options);
  } catch (error) {
    if (!(error instanceof ListError)) throw error;
    throw new TaskError(`--csv ${csv}: the list cannot be used, so no tree was built.\n${error.message}`, error);
  }
}

/** Also recognizes a link, and another letter case on a file system that ignores it. */
function isSameFile(existing: string, other: string): boolean {
  if (!existsSync(other)) return false;
  const first = statSync(existing, { bigint: true });
  const second = statSync(other, { bigint: true });
  return first.isFile() && first.dev === second.dev && first.ino === second.ino;
}

function unitOf(text: string): ListOptions["unit"] {
  const unit = cleanText(text).toLowerCase();
  if (unit === "cos" || unit === "wei") return unit;
  throw new TaskError(`--unit ${text}: expected "cos" or "wei".`);
}

function decimalMarkOf(text: string | undefined): ListOptions["decimalMark"] {
  if (text === undefined) return undefined;
  const mark = cleanText(text).toLowerCase();
  if (mark === "point" || mark === ".") return ".";
  if (mark === "comma" || mark === ",") return ",";
  throw new TaskError(`--decimal-mark ${text}: expected "point" or "comma".`);
}

/** Shows how the list was read, so that the user can compare it with the file. */
function previewOf({ entries, accountColumn, amountColumn, token }: RecipientList): string {
  const rows = entries
    .slice(0, PREVIEW_ROWS)
    .map(({ line, account, amount }) => `  line ${line}: ${account} gets ${formatEther(amount)} COS`);
  return [
    `The recipients are in column ${accountColumn}, and the amounts are in column ${amountColumn}.`,
    ...rows,
    ...(entries.length > PREVIEW_ROWS ? [`  and ${entries.length - PREVIEW_ROWS} more`] : []),
    ...(token === undefined
      ? []
      : [`The list names the token ${token}. The airdrop pays COS, so check that it is COS.`]),
  ].join("\n");
}
