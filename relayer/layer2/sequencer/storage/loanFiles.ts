import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod";
import { RelayerError } from "../../../../runtime/errors";
import { requireKnownJson } from "../../../../runtime/version";
import { createFolder, nodeFileSystem, replaceFile, syncFolder } from "../../../../sdk/store/fileSystem";
import type { Lent, LoanStore } from "./loanStore";

const loanSchema = z.object({
  name: z.string(),
  lender: z.string(),
  to: z.string(),
  shareBps: z.number(),
  until: z.number(),
  size: z.number(),
});

/** @throws DATA_TOO_NEW if a newer program wrote the file, or LOG_CORRUPT if it is damaged. */
async function readLoan(path: string): Promise<Lent> {
  const text = await readFile(path, "utf8");
  requireKnownJson(`The quota delegation ${path}`, text);
  try {
    return loanSchema.parse(JSON.parse(text));
  } catch (cause) {
    const message = `The quota delegation ${path} is damaged. Restore it from a backup, or delete it to end it.`;
    throw new RelayerError("LOG_CORRUPT", message, { alert: true, context: { path }, cause });
  }
}

/** Stores each quota delegation in its own file in `directory`. */
export const loanFiles = (directory: string, fs = nodeFileSystem): LoanStore => ({
  async all() {
    await createFolder(fs, directory);
    const loans: Lent[] = [];
    for (const name of (await readdir(directory)).filter((each) => each.endsWith(".json"))) {
      loans.push(await readLoan(join(directory, name)));
    }
    return loans;
  },
  put: (loan) => replaceFile(fs, join(directory, loan.name), JSON.stringify(loan)),
  async remove({ name }) {
    await fs.rm(join(directory, name), { force: true });
    await syncFolder(fs, directory);
  },
});
