import type { ChainConfig } from "../../relayer/config/config";
import type { KeySource } from "../../runtime/config/keystore";
import type { Listening } from "../../runtime/http/listen";

export interface KeeperConfig extends Listening {
  /** The home chain. */
  readonly chain: ChainConfig;
  /** Address of `SavingsModule`. */
  readonly module: string;
  /** Address of `Polls`. */
  readonly polls: string;
  /** Address of `StakeGovernor`. */
  readonly governor: string;
  readonly sender: KeySource;
  /** Path of its store. */
  readonly sqlite: string;
  /** URL of the index. */
  readonly indexer: string;
}
