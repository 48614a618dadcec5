import { task } from "hardhat/config";
import { openDeployment } from "../openDeployment";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "../role/act";
import { openSession, type Session } from "../session";
import { TaskError } from "../taskError";
import type { RollupContracts } from "../../deploy/deploymentFile/deployedContracts";
import { assetOf, openAsset, openRollup, type Asset } from "./layer2";
import { checkAssetDeposit } from "./queue";

/** The vault stores a cap in 128 bits. */
const MAX_CAP = 2n ** 128n - 1n;

interface DepositCapArgs extends RoleArgs {
  readonly asset?: string;
  readonly cap?: string;
}

/** An asset's deposit cap. Amounts are in the asset's smallest unit. */
export interface DepositCap {
  readonly asset: number;
  readonly cap: bigint;
  readonly held: bigint;
  /** The largest deposit that the vault accepts now. It is 0 while deposits are stopped. */
  readonly room: bigint;
}

withRoleParams(
  task("layer2:deposit-cap", "Shows the deposit caps of layer 2, or sets one if you pass --asset and --cap"),
  "caps",
)
  .addOptionalParam("asset", "BNB, COS, the symbol of a bridgeable token (QSC), or a token address (default: all)")
  .addOptionalParam("cap", "Total amount above which the vault rejects deposits of the asset, such as 250")
  .setAction(async (args: DepositCapArgs, hre): Promise<RoleOutcome | readonly DepositCap[]> => {
    const session = await openSession(hre, args);
    const contracts = await openRollup(session);
    const asset = args.asset === undefined ? undefined : await openAsset(session, contracts, args.asset);
    if (args.cap === undefined) return showCaps(session, contracts, asset);
    if (asset === undefined) throw new TaskError("To set a deposit cap, pass both --asset and --cap.");

    const { vault } = contracts;
    const cap = asset.parse("cap", args.cap);
    if (cap > MAX_CAP) throw new TaskError(`--cap ${args.cap}: a deposit cap can be at most ${asset.show(MAX_CAP)}.`);
    const held = await vault.heldOf(asset.number);
    if (cap <= held) {
      session.say(
        `The vault holds ${asset.show(held)}, so this cap blocks new deposits. Withdrawals are not affected.`,
      );
    }
    const { deploymentFile } = await openDeployment(session);
    const data = vault.interface.encodeFunctionData("setDepositCap", [asset.number, cap]);
    const what = `Set the deposit cap of layer 2 to ${asset.show(cap)}`;
    return actForRole({ session, args, deploymentFile }, what, { to: await vault.getAddress(), data });
  });

/** Prints and returns the cap of one asset, or of all listed assets if `only` is undefined. */
async function showCaps(session: Session, contracts: RollupContracts, only?: Asset): Promise<readonly DepositCap[]> {
  const { vault } = contracts;
  if (await vault.areDepositsStopped()) session.say("The guardian has stopped all deposits. Withdrawals still work.");
  const count = Number(await vault.assetCount());
  const caps: DepositCap[] = [];
  for (const number of only === undefined ? Array(count).keys() : [only.number]) {
    const { show } = await assetOf(session, contracts, number);
    const cap = await vault.depositCapOf(number);
    const held = await vault.heldOf(number);
    const { room } = await checkAssetDeposit(session, contracts, number, 1n);
    session.say(`asset ${number}: the vault holds ${show(held)} of ${show(cap)}, and accepts ${show(room)} more`);
    caps.push({ asset: number, cap, held, room });
  }
  return caps;
}
