import { task } from "hardhat/config";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import { MAX_KEYS, SCOPE } from "../../protocol/layer2/transactions/transactions";
import type { Receipt } from "../../sdk/layer2/sequencerApi";
import { formatTime } from "../explain";
import { parseAccount, parseNumber } from "../parseValues";
import {
  openAccount,
  openAsset,
  openLayer2,
  timeAfter,
  withAccount,
  withSpending,
  type AccountArgs,
  type SpendingArgs,
} from "./layer2";
import { KeyOffers, describeCancellation } from "./keyOffers";
import { onLayer2 } from "./onLayer2";
import { registeredGame } from "../game/knownIds";
import { followedBy, isDryRun } from "../dryRun/dryRun";

interface GrantArgs extends SpendingArgs {
  readonly key: string;
  readonly scope: string;
  readonly game?: string;
  readonly budget: string;
  readonly seconds: string;
  readonly slot?: string;
}

withSpending(
  withCommonParams(task("layer2:grant-key", "Authorizes a session key to act for a layer 2 account, within a budget")),
)
  .addParam("key", "Address of the session key")
  .addOptionalParam("budget", "Total amount that the key can wager or spend. Winnings do not refill it", "0")
  .addOptionalParam("scope", "Comma-separated permissions: games, transfers, items", "games")
  .addOptionalParam("game", "ID of the only game that the key can play (default: any game)")
  .addOptionalParam("seconds", "Seconds for which the key can join games and spend", "86400")
  .addOptionalParam(
    "slot",
    `Key slot to overwrite, from 1 to ${MAX_KEYS} (default: the key's current slot, or a free one)`,
  )
  .setAction(async (args: GrantArgs, hre): Promise<Receipt> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    const asset = await openAsset(session, layer2.contracts, args.asset);
    const key = parseAccount("key", args.key);
    const scope = parseScope(args.scope);
    const budget = asset.parse("budget", args.budget);
    const gameId = args.game === undefined ? 0n : await registeredGame(session, args.game);
    const hasItems = (scope & SCOPE.Items) !== 0;
    if (gameId !== 0n && hasItems) {
      throw new TaskError(
        `--scope ${args.scope}: a key that is restricted by --game cannot have the items permission.`,
      );
    }
    const slot = args.slot === undefined ? undefined : Number(parseNumber("slot", args.slot));
    if (slot !== undefined && slot > MAX_KEYS) {
      throw new TaskError(`--slot ${slot}: an account has only ${MAX_KEYS} key slots.`);
    }
    const expiry = await timeAfter(session, "seconds", args.seconds);
    const account = await openAccount(session, layer2, asset.number, args.account);
    const what =
      `Let ${key} act for account ${account.index} (${args.scope}${gameId === 0n ? "" : `; game ${gameId} only`}) ` +
      `with up to ${asset.show(budget)}${hasItems ? " and all its items" : ""}, until ${formatTime(expiry)}`;
    await session.confirm(what);
    const held = (await onLayer2(() => layer2.sequencer.account(account.index)))?.keys ?? [];
    const hadItems = held.some((each) => each.address === key.toLowerCase() && (each.scope & SCOPE.Items) !== 0);
    // Offers from an earlier grant of this key would become valid again.
    if (hasItems && !hadItems) {
      await followedBy([what], () => new KeyOffers(session, layer2.sequencer, account, key).cancel());
    }
    const grant = { key, expiry, scope, gameId, budget, asset: asset.number, ...(slot !== undefined && { slot }) };
    const receipt = await onLayer2(() => account.grantKey(grant));
    session.say(`  granted, in batch ${receipt.batch}. The key signs with --account ${account.index}`);
    return receipt;
  });

withAccount(
  withCommonParams(
    task("layer2:revoke-key", "Revokes a session key, which also cancels its offers and its right to make moves"),
  ),
)
  .addParam("key", "Address of the session key")
  .setAction(async (args: AccountArgs & { readonly key: string }, hre): Promise<Receipt> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    const key = parseAccount("key", args.key);
    const account = await openAccount(session, layer2, undefined, args.account);
    const { keys = [] } = (await onLayer2(() => layer2.sequencer.account(account.index))) ?? {};
    const granted = keys.find(({ address }) => address === key.toLowerCase());
    const offers = new KeyOffers(session, layer2.sequencer, account, key);
    if (granted === undefined) return cancelLeftOffers(session, offers, key, account.index);
    await session.confirm(`Revoke the key ${key} of account ${account.index}, and cancel its offers`);
    // The owner revokes first, so that a stolen key cannot add offers. The key itself can cancel only until then.
    const isOwn = (await session.signer()).address === key;
    const canCancel = (granted.scope & SCOPE.Items) !== 0 && granted.expiry > (await session.time());
    if (isOwn && canCancel) await followedBy([`Revoke the key ${key}`], () => offers.cancel());
    const later = isDryRun() && !isOwn ? (await offers.list()).map(describeCancellation) : [];
    const receipt = await followedBy(later, () => onLayer2(() => account.revokeKey(key)));
    session.say(`  revoked, in batch ${receipt.batch}: ${receipt.hash}`);
    if (!isOwn) await offers.cancel();
    else if ((await offers.list()).length > 0) {
      await session.record.discard();
      throw new TaskError(
        "The key is revoked, but it could not cancel its offers, which return if it is granted again. Run this " +
          "command as the account's owner to cancel them.",
      );
    }
    return receipt;
  });

/** Cancels the offers of a key that has been revoked or overwritten without them. Throws if there are none. */
async function cancelLeftOffers(session: Session, offers: KeyOffers, key: string, account: number): Promise<Receipt> {
  if ((await offers.list()).length > 0) await session.confirm(`Cancel the offers of the revoked key ${key}`);
  const receipt = await offers.cancel();
  if (receipt !== undefined) return receipt;
  throw new TaskError(`--key ${key}: account ${account} has no such key. Run layer2:accounts to list its keys.`);
}

function parseScope(text: string): number {
  return text.split(",").reduce((scope, name) => {
    const [, bit] = Object.entries(SCOPE).find(([known]) => known.toLowerCase() === name) ?? [];
    if (bit === undefined) {
      throw new TaskError(`--scope ${text}: expected games, transfers or items, separated by commas.`);
    }
    return scope | bit;
  }, 0);
}
