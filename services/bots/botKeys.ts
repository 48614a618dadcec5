import { createHmac } from "node:crypto";
import { BOT_LEVELS, type BotLevel, type BotRoster } from "../../protocol/api/bots";
import { loadSecret } from "../../runtime/http/tokens";
import type { ChannelKey } from "../../sdk/keys/channelKey";
import { nodeSignatures } from "../../sdk/keys/nativeSignatures";
import type { BotsConfig } from "./botsConfig";

/**
 * The number of bots of each level. It is enough to fill the largest table for one person. The set of bots is fixed,
 * because new accounts would use the sponsor's budget and the rollup's leaves.
 */
const PER_LEVEL = 7;

type KeyFiles = Pick<BotsConfig, "keyFile" | "tokenSecretFile">;

/** One of a site's bots. It can play at any number of tables at once. */
export interface Bot {
  /** The address of its key, in lower case, which owns its layer 2 account. */
  readonly owner: string;
  readonly level: BotLevel;
  readonly key: ChannelKey;
}

const derive = (secret: string, label: string): string => createHmac("sha256", secret).update(label).digest("hex");

/**
 * Returns a site's bots, and creates their key file if it does not exist.
 *
 * A new key file is derived from the token secret, so all machines of a site get the same bots without further setup.
 * The file then stays as it is, so the bots keep their addresses, and therefore their labels, if that secret is
 * replaced. Bots sign with these owner keys, because their accounts hold only one wei, and several machines would
 * compete for the slots of session keys.
 */
export function loadBots({ keyFile, tokenSecretFile }: KeyFiles): readonly Bot[] {
  const secret = loadSecret("bots", keyFile, () => derive(loadSecret("tokenSecretFile", tokenSecretFile), "bots"));
  const signatures = nodeSignatures();
  return BOT_LEVELS.flatMap((level) =>
    Array.from({ length: PER_LEVEL }, (_, number) => {
      const key = signatures.keyOf(`0x${derive(secret, `${level} ${number}`)}`);
      return { owner: key.address.toLowerCase(), level, key };
    }),
  );
}

/** Returns the public list of a site's bots, by which the other services and the web app recognize them. */
export const loadRoster = (files: KeyFiles): BotRoster =>
  Object.fromEntries(loadBots(files).map(({ owner, level }) => [owner, level]));
