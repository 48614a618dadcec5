import { existsSync, statSync } from "node:fs";
import { formatEther, getAddress } from "ethers";
import { task } from "hardhat/config";
import { counted } from "../../protocol/counted";
import { cleanText } from "../../protocol/input/text";
import { AirdropTree, type Keccak256 } from "../../runtime/airdrop/airdropTree";
import { treeFileText } from "../../runtime/airdrop/treeFile";
import { createKeccak256 } from "../../sdk/rules/engine/keccak256";
import { print, printError } from "../../sdk/terminal";
import { chunksAt } from "../inputFile";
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

/** The round that a tree file describes. */
export interface BuiltAirdrop {
  readonly root: string;
  /** The sum of all amounts in wei, as a decimal string. */
  readonly total: string;
  readonly accounts: number;
}

const PREVIEW_ROWS = 5;
const MANY_ROWS = 100_000;
const PROGRESS_BYTES = 10_000_000;

withJsonFlag(
  task("airdrop:build", "Builds the Merkle tree of an airdrop round from a CSV file. The output is deterministic"),
)
  .addParam("csv", "Path of the CSV file, with an address and an amount on each line")
  .addOptionalParam("accountColumn", "Heading or number of the column of recipients, if several have addresses")
  .addOptionalParam("amountColumn", "Heading or number of the column of amounts, if several have numbers")
  .addOptionalParam("decimalMark", `"point" or "comma". Without it, amounts such as 25.000 and 1,000 are refused`)
  .addOptionalParam("unit", `Unit of the amounts: "cos" or "wei"`, "cos")
  .addParam("out", "Path of the JSON file to write, which contains the root, the total and the entries")
  .addFlag("quiet", "Print only errors")
  .setAction(async (args: BuildArgs): Promise<BuiltAirdrop> => {
    const say = args.quiet === true ? (): void => undefined : print;
    const hash = await createKeccak256();
    const list = readList(args, hash);
    if (isSameFile(args.csv, args.out)) {
      throw new TaskError(`--out ${args.out} is the list itself. Choose another file.`);
    }
    say(previewOf(list));
    const { entries } = list;
    if (entries.length > MANY_ROWS && args.quiet !== true) printError("Building the tree...");
    const tree = new AirdropTree(entries, hash);
    await writeTaskFile(args.out, treeFileText(tree)).catch((cause: NodeJS.ErrnoException) => {
      if (cause.syscall === undefined) throw cause;
      const remedy = cause.code === "ENOSPC" ? "Its disk is full." : "Check its folder and permissions.";
      throw new TaskError(`--out ${args.out}: the file cannot be written. ${remedy}`, cause);
    });
    say(`${counted(entries.length, "account")}, ${formatEther(entries.total)} COS in total`);
    say(`root ${tree.root}`);
    say(`Tree written to ${args.out}. Publish it together with the list, then open the round with airdrop:open.`);
    return { root: tree.root, total: `${entries.total}`, accounts: entries.length };
  });

/** Passes on the chunks of a list, and says how much of a large one has been read. */
function* withProgress(chunks: Iterable<Buffer>): Generator<Buffer> {
  let bytes = 0;
  for (const chunk of chunks) {
    yield chunk;
    bytes += chunk.length;
    if (bytes % PROGRESS_BYTES < chunk.length) printError(`Read ${Math.floor(bytes / 1e6)} MB of the list...`);
  }
}

function readList(args: BuildArgs, hash: Keccak256): RecipientList {
  const { csv, unit, decimalMark, accountColumn, amountColumn } = args;
  const chunks = chunksAt("csv", csv, "data");
  const options = { unit: unitOf(unit), decimalMark: decimalMarkOf(decimalMark), accountColumn, amountColumn };
  try {
    return parseRecipientList(args.quiet === true ? chunks : withProgress(chunks), options, hash);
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
function previewOf({ entries, lines, accountColumn, amountColumn, token }: RecipientList): string {
  const rows = lines.slice(0, PREVIEW_ROWS).map((line, index) => {
    const { account, amount } = entries.at(index);
    return `  line ${line}: ${getAddress(account)} gets ${formatEther(amount)} COS`;
  });
  return [
    `The recipients are in column ${accountColumn}, and the amounts are in column ${amountColumn}.`,
    ...rows,
    ...(entries.length > PREVIEW_ROWS ? [`  and ${entries.length - PREVIEW_ROWS} more`] : []),
    ...(token === undefined
      ? []
      : [`The list names the token ${token}. The airdrop pays COS, so check that it is COS.`]),
  ].join("\n");
}
