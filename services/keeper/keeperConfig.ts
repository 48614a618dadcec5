import * as z from "zod";
import type { ChainConfig } from "../../relayer/config/config";
import { keySchema } from "../../relayer/config/keySchema";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import type { KeySource } from "../../runtime/config/keystore";
import type { Listening } from "../../runtime/http/listen";
import { portSetting } from "../site/sharedSettings";

export const keeperSection = z
  .strictObject({
    sender: keySchema.describe("The keeper's key. Do not use it for anything else, including another site's keeper."),
    port: portSetting,
  })
  .optional()
  .meta({
    description:
      "The keeper, which forwards game revenue, executes scheduled savings payments and passed governance " +
      "proposals, and submits ballots in secret polls. `site init` creates it, and `site add-keeper` adds it to an " +
      "existing site.",
    example: { sender: { keystore: "keys/keeper.json", passwordFile: "keys/keeper.password" } },
  });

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
