import { ZeroAddress, getAddress, isAddress, keccak256, type Interface, type Result } from "ethers";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { SdkError } from "../../../sdk/errors";
import { exitBytes, type Exit } from "../../../sdk/layer2/exit";
import { LedgerAccount } from "../../../sdk/layer2/ledgerAccount";
import { askSponsor, askToForce, balancesOf, signerOf, type Guest, type Owner } from "./guest";
import { askLayer1 } from "./layer1";
import { ServerError, type Server } from "../shell/server";
import { exitFee, type ReadyNetwork, type SponsorAdvances } from "../../../protocol/api/siteNetwork";

/** A withdrawal of coins from layer 2. */
export interface Payout {
  /** Leaf of the exit. */
  readonly leaf: number;
  /** Wei that the receiver gets. */
  readonly amount: bigint;
  readonly to: string;
  /** Its state on layer 1. `refused`: the vault keeps a payment that the receiver did not accept. */
  readonly state: "waiting" | "paid" | "refused";
}

/** A withdrawal before it is signed, in wei. */
export interface PayoutTerms {
  readonly to: string;
  readonly amount: bigint;
  readonly fee: bigint;
}

/** Returns the wei of the largest withdrawal that the sponsor pays at once; zero if it does not answer. */
export const mostAtOnce = (server: Server): Promise<bigint> =>
  askSponsor<SponsorAdvances>(server, "advances")
    .then(({ most }) => BigInt(most))
    .catch(() => 0n);

/**
 * Withdraws all coins, after a review, to `to` on layer 1, with the fee for an advance, which is paid only if one is made. Throws ServerError
 * `NOT_AN_ADDRESS`, `NO_COINS`, and `FORCED` if the sequencer has not taken the withdrawal and the sponsor has.
 */
export async function cashOut(
  server: Server,
  network: ReadyNetwork,
  guest: Guest,
  owner: Owner,
  to: string,
  review: (terms: PayoutTerms) => Promise<void>,
): Promise<void> {
  const receiver = to.trim();
  if (!isAddress(receiver) || getAddress(receiver) === ZeroAddress) throw new ServerError("NOT_AN_ADDRESS");
  const balances = (await balancesOf(guest)).filter(({ amount }) => amount > 0n);
  if (balances.length === 0) throw new ServerError("NO_COINS");
  const feeOf = ({ amount }: { readonly amount: bigint }): bigint => exitFee(amount, BigInt(network.exitFee));
  await review({
    to: getAddress(receiver),
    amount: balances.reduce((sum, { amount }) => sum + amount, 0n),
    fee: balances.reduce((sum, balance) => sum + feeOf(balance), 0n),
  });
  const signer = signerOf(network, await owner.unlock());
  for (const balance of balances) {
    const account = new LedgerAccount(guest.api, balance.account, signer);
    await account
      .withdraw(balance, balance.amount, getAddress(receiver), feeOf(balance))
      .catch(async (error: unknown) => {
        const signed = error instanceof SdkError ? error.context.signed : undefined;
        const isForced =
          typeof signed === "string" &&
          (await askToForce(server, signed).then(
            () => true,
            () => false,
          ));
        throw isForced ? new ServerError("FORCED") : error;
      });
  }
}

/** Returns a player's withdrawals, newest first, and asks the sponsor to claim those that wait. */
export async function payoutsOf(server: Server, { rollup }: ReadyNetwork, guest: Guest): Promise<readonly Payout[]> {
  const leaves = await guest.api.exitsOf(guest.address.toLowerCase());
  const exits = leaves.filter((leaf): leaf is Exit => leaf.kind === "Exit" && leaf.asset === 0).reverse();
  if (exits.length === 0) return [];
  const [vault] = await read(server, rollup, ROLLUP, "vault");
  const payouts = await Promise.all(exits.map((exit) => payoutOf(server, vault as string, exit)));
  // Refused until an exit is posted. Without a sponsor, Bridge claims it.
  for (const { leaf } of payouts.filter(({ state }) => state === "waiting"))
    askSponsor(server, "claims", { leaf }).catch(() => undefined);
  return payouts;
}

/** Reads an exit's state from the vault, which knows it by the hash of all its terms. */
async function payoutOf(server: Server, vault: string, exit: Exit): Promise<Payout> {
  const [[payer, isClaimed], [owed]] = await Promise.all([
    read(server, vault, ROLLUP_VAULT, "advanceOf", keccak256(exitBytes(exit))),
    read(server, vault, ROLLUP_VAULT, "owed", exit.receiver, ZeroAddress),
  ]);
  const isAdvanced = payer !== ZeroAddress;
  return {
    leaf: exit.index,
    amount: isClaimed === true && !isAdvanced ? exit.amount : exit.amount - exit.fee,
    to: getAddress(exit.receiver),
    state: !isAdvanced && isClaimed !== true ? "waiting" : owed === 0n ? "paid" : "refused",
  };
}

async function read(
  server: Server,
  to: string,
  abi: Interface,
  method: string,
  ...args: readonly unknown[]
): Promise<Result> {
  const data = abi.encodeFunctionData(method, args);
  return abi.decodeFunctionResult(method, await askLayer1(server, "eth_call", [{ to, data }, "latest"]));
}
