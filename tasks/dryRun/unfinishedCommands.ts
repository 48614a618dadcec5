import type { Provider } from "ethers";
import { CommandRecord, type Command } from "../../sdk/records/commandRecord";
import { describeRecord, otherRecords } from "../../sdk/records/otherRecords";
import { readRecord } from "../../sdk/records/recordFile";
import type { DryRun } from "./dryRun";

/** Mentions the account's unfinished commands, once in a dry run. Their records are only read. */
export async function mentionUnfinished(
  dryRun: DryRun,
  { provider, chainId }: { readonly provider: Provider; readonly chainId: bigint },
  command: Command | undefined,
  account: string,
): Promise<void> {
  if (dryRun.unfinished !== undefined) return;
  const genesis = await provider.getBlock(0);
  const path = genesis?.hash == null ? undefined : new CommandRecord(command, chainId).pathFor(genesis.hash, account);
  if (path === undefined) return;
  const own = await readRecord(path);
  const records = [...(await otherRecords(path, dryRun.say)), ...(own === undefined ? [] : [{ ...own, path }])];
  dryRun.unfinished = records.map((record) => record.path);
  for (const record of records) dryRun.say(describeRecord(record));
  if (own === undefined) return;
  dryRun.say("Without --dry-run, this command continues that run. The dry run shows what a new run would do instead.");
}
