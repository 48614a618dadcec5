import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Change } from "../execution/draft";

const FILE = "origins.bin";
const FIRST_CAPACITY = 1_024;

/**
 * Deposit that each account comes from: accounts are free to open, deposits are not. The ledger does not store it, so
 * it is kept beside the log; accounts opened before this log began count as deposits.
 */
export class AccountOrigins {
  /** By account, the one whose deposit led to it; 0: its own. */
  private origins = new Uint32Array(FIRST_CAPACITY);

  /**
   * Names the deposit that pays for an account. Accounts that its owner's money opened for others share another name, so
   * that they cannot use up the owner's quota.
   */
  nameOf(account: number): string {
    const origin = this.origins[account] ?? 0;
    return origin === 0 ? `deposit ${account}` : `opened by ${origin}`;
  }

  /** Records the accounts that one transaction or queue entry opened. */
  update(changes: readonly Change[]): void {
    const opened = changes.find(({ before, after }) => before === undefined && after?.kind === "Account");
    if (opened === undefined) return;
    // The payer signs, which changes its nonce; a deposit changes no other account.
    const payer = changes.find(({ before }) => before?.kind === "Account")?.index ?? 0;
    this.set(opened.index, this.origins[payer] || payer);
  }

  /** Reads what `save` has written to a directory; changes nothing without such a file. */
  async load(directory: string): Promise<void> {
    const bytes = await readFile(join(directory, FILE)).catch((error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT") return undefined;
      throw error;
    });
    if (bytes === undefined) return;
    const origins = new Uint32Array(Math.max(FIRST_CAPACITY, bytes.length >> 2));
    for (let account = 0; account < bytes.length >> 2; account++) origins[account] = bytes.readUInt32LE(4 * account);
    this.origins = origins;
  }

  /** Replaces the file in a directory. */
  async save(directory: string): Promise<void> {
    const bytes = Buffer.alloc(4 * this.origins.length);
    for (const [account, origin] of this.origins.entries()) bytes.writeUInt32LE(origin, 4 * account);
    const path = join(directory, FILE);
    await writeFile(`${path}.new`, bytes, { flush: true });
    await rename(`${path}.new`, path);
  }

  private set(account: number, origin: number): void {
    if (account >= this.origins.length) {
      const larger = new Uint32Array(Math.max(2 * this.origins.length, account + 1));
      larger.set(this.origins);
      this.origins = larger;
    }
    this.origins[account] = origin;
  }
}
