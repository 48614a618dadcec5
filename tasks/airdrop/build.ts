import { writeFile } from "node:fs/promises";
import { formatEther } from "ethers";
import { task } from "hardhat/config";
import { airdropFile, parseAirdropList, writeAirdropFile, type AirdropFile } from "../../protocol/token/airdropList";
import { fileAt } from "../parseValues";
import { TaskError } from "../taskError";

interface BuildArgs {
  readonly csv: string;
  readonly out: string;
  readonly quiet?: boolean;
}

const MAX_LINES = 20;

task("airdrop:build", "Builds the Merkle tree of an airdrop round from a CSV file. The output is deterministic")
  .addParam("csv", `Path of the CSV file, with one "account,amount" line per account and amounts in COS`)
  .addParam("out", "Path of the JSON file to write, which contains the root, the total and the proofs")
  .addFlag("quiet", "Print only errors")
  .setAction(async (args: BuildArgs): Promise<AirdropFile> => {
    const list = parseAirdropList(String(await fileAt("csv", args.csv)));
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
      console.log(`${file.entries.length} accounts, ${formatEther(file.total)} COS in total`);
      console.log(`root ${file.root}`);
      console.log(
        `Tree written to ${args.out}. Publish it together with the list, then open the round with airdrop:open.`,
      );
    }
    return file;
  });
