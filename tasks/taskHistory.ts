import type { Provider } from "ethers";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { logHistoryOf } from "../deploy/logHistory";
import type { LogHistory } from "../runtime/chain/logs/logHistory";
import { fileScanCache } from "../runtime/chain/logs/scanCache";
import { isDryRun } from "./dryRun/dryRun";

/** Returns the reader of a task's logs. A dry run uses the cached scans, but saves none. */
export function taskHistory({ network }: HardhatRuntimeEnvironment, provider: Provider): LogHistory {
  const cache = fileScanCache("url" in network.config ? network.config.url : network.name);
  return logHistoryOf(provider, isDryRun() ? { ...cache, save: () => Promise.resolve() } : cache);
}
