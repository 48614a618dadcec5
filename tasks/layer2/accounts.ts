import { ZeroAddress, getAddress } from "ethers";
import { task } from "hardhat/config";
import { openSession, type Session } from "../session";
import { withCommonParams } from "../taskParams";
import { SCOPE } from "../../protocol/layer2/transactions/transactions";
import type { L2Holder, Receipt } from "../../sdk/layer2/sequencerApi";
import { formatTime } from "../explain";
import { assetOf, openAccount, openLayer2, withAccount, withSequencer, type AccountArgs, type Layer2 } from "./layer2";
import type { SequencerArgs } from "../sequencerClient";
import { onLayer2 } from "./onLayer2";
import { receiverOf } from "../receivers";

withSequencer(
  withCommonParams(
    task("layer2:accounts", "Lists an owner's layer 2 accounts, with their balances and session keys"),
    "accounts",
  ),
)
  .addOptionalParam("owner", "Owner of the accounts (default: the sender)")
  .setAction(async (args: SequencerArgs & { readonly owner?: string }, hre): Promise<readonly L2Holder[]> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    const { sequencer } = layer2;
    const owner = await session.accountOrSender("owner", args.owner);
    const accounts: L2Holder[] = [];
    for (let after = 0; ;) {
      const { leaves, next } = await onLayer2(() => sequencer.allAccountsOf(owner.toLowerCase(), after));
      for (const { index, kind } of leaves) {
        const account = kind === "Account" ? await onLayer2(() => sequencer.account(index)) : undefined;
        if (account === undefined) continue;
        accounts.push(account);
        await show(session, layer2, account);
      }
      if (next === undefined || next <= after) break;
      after = next;
    }
    if (accounts.length === 0) session.say(`${owner} has no account on layer 2`);
    return accounts;
  });

async function show(session: Session, { contracts }: Layer2, { index, balances, keys }: L2Holder): Promise<void> {
  const inAsset = async (asset: number, amount: bigint) => (await assetOf(session, contracts, asset)).show(amount);
  session.say(`Account ${index}`);
  for (const each of balances) session.say(`  balance ${each.index}: ${await inAsset(each.asset, each.amount)}`);
  for (const [i, { address, scope, gameId, asset, budget, expiry }] of keys.entries()) {
    if (address === ZeroAddress) continue;
    const scopes = Object.entries(SCOPE).flatMap(([name, bit]) => ((scope & bit) === 0 ? [] : name.toLowerCase()));
    const rights = `${scopes.join(", ")}${gameId === 0n ? "" : ` (game ${gameId} only)`}`;
    const left = await inAsset(asset, budget);
    session.say(`  key in slot ${i + 1}: ${getAddress(address)}, ${rights}, ${left} left, until ${formatTime(expiry)}`);
  }
}

withAccount(
  withCommonParams(task("layer2:change-owner", "Transfers a layer 2 account and all its assets to another owner")),
)
  .addParam("to", "New owner, as an address or a name")
  .setAction(async (args: AccountArgs & { readonly to: string }, hre): Promise<Receipt> => {
    const session = await openSession(hre, args);
    const layer2 = await openLayer2(session, args);
    const to = await receiverOf(session, "to", args.to, { sequencer: layer2.sequencer });
    const account = await openAccount(session, layer2, undefined, args.account);
    await session.confirm(
      `Transfer account ${account.index}, with its balances, items and seats, to ${to}. Its session keys are ` +
        "revoked",
    );
    const receipt = await onLayer2(() => account.changeOwner(to));
    session.say(`  done, in batch ${receipt.batch}: ${receipt.hash}`);
    return receipt;
  });
