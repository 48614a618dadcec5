import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { createFolder, nodeFileSystem, replaceFile, syncFolder } from "../../../../sdk/store/fileSystem";
import type { Lent, LoanStore } from "./loanStore";

/** Stores each quota delegation in its own file in `directory`. */
export const loanFiles = (directory: string, fs = nodeFileSystem): LoanStore => ({
  async all() {
    await createFolder(fs, directory);
    const loans: Lent[] = [];
    for (const name of (await readdir(directory)).filter((each) => each.endsWith(".json"))) {
      loans.push(JSON.parse(await readFile(join(directory, name), "utf8")) as Lent);
    }
    return loans;
  },
  put: (loan) => replaceFile(fs, join(directory, loan.name), JSON.stringify(loan)),
  async remove({ name }) {
    await fs.rm(join(directory, name), { force: true });
    await syncFolder(fs, directory);
  },
});
