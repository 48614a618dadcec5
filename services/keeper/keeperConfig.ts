import * as z from "zod";
import type { ChainConfig } from "../../relayer/config/config";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { KeySource } from "../../runtime/config/keystore";
import type { Listening } from "../../runtime/http/listen";
import { portSetting, senderSetting } from "../site/sharedSettings";

export const keeperSection = z.strictObject({ sender: senderSetting, port: portSetting }).optional();

export interface KeeperConfig extends Listening {
  /** The home chain. */
  readonly chain: ChainConfig;
  readonly visitorRpc: VisitorRpcConfig;
  /** The home chain's contracts, by name. The keeper runs each job whose contract is listed here. */
  readonly contracts: Readonly<Record<string, { readonly address: string } | undefined>>;
  readonly sender: KeySource;
  /** Path of the keeper's SQLite database. */
  readonly sqlite: string;
  /** URL of the indexer. */
  readonly indexer: string;
  /** URL of the sequencer. */
  readonly sequencer: string;
}
