import { writeFile } from "node:fs/promises";
import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { airdropFile, writeAirdropFile, type AirdropFile } from "../../protocol/token/airdropList";
import { fileAt } from "../parseValues";
import { TaskError } from "../taskError";
import { parseRecipientList } from "./recipientList";
import { print } from "../../sdk/terminal";

interface BuildArgs {
  readonly csv: string;
  readonly out: string;
  readonly unit: string;
  readonly quiet?: boolean;
}

const MAX_LINES = 20;

task("airdrop:build", "Builds the Merkle tree of an airdrop round from a CSV file. The output is deterministic")
  .addParam("csv", `Path of the CSV file, with one "account,amount" line per account`)
  .addOptionalParam("unit", `Unit of the amounts: "cos" or "wei"`, "cos")
  .addParam("out", "Path of the JSON file to write, which contains the root, the total and the proofs")
  .addFlag("quiet", "Print only errors")
  .setAction(async (args: BuildArgs): Promise<AirdropFile> => {
    const unit = args.unit.toLowerCase();
    if (unit !== "cos" && unit !== "wei") throw new TaskError(`--unit ${args.unit}: expected "cos" or "wei".`);
    const list = parseRecipientList(await fileAt("csv", args.csv), unit);
    if ("bad" in list) {
      const shown = list.bad.slice(0, MAX_LINES).map(({ line, reason }) => `  line ${line}: ${reason}`);
      const more = list.bad.length > MAX_LINES ? [`  and ${list.bad.length - MAX_LINES} more`] : [];
      throw new TaskError(
        [`--csv ${args.csv}: the list is invalid, so no tree was built.`, ...shown, ...more].join("\n"),
      );
    }
    const file = airdropFile(list.entries);
    try {
      await writeFile(args.out, writeAirdropFile(file));
    } catch (cause) {
      throw new TaskError(`--out ${args.out}: the file cannot be written. Check its folder and permissions.`, cause);
    }
    if (args.quiet !== true) {
      print(`${file.entries.length} accounts, ${formatEther(file.total)} COS in total`);
      print(`root ${file.root}`);
      print(`Tree written to ${args.out}. Publish it together with the list, then open the round with airdrop:open.`);
    }
    return file;
  });
