import { mkdir, readFile, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Lent, LoanStore } from "../quotas/shares";

/** Stores each quota delegation in its own file in `directory`. */
export const loanFiles = (directory: string): LoanStore => ({
  async all() {
    await mkdir(directory, { recursive: true });
    const loans: Lent[] = [];
    for (const name of (await readdir(directory)).filter((each) => each.endsWith(".json"))) {
      loans.push(JSON.parse(await readFile(join(directory, name), "utf8")) as Lent);
    }
    return loans;
  },
  async put(loan) {
    const path = join(directory, loan.name);
    await writeFile(`${path}.new`, JSON.stringify(loan), { flush: true });
    await rename(`${path}.new`, path);
  },
  remove: ({ name }) => rm(join(directory, name), { force: true }),
});
