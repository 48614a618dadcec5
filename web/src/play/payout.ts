import { ZeroAddress, getAddress, isAddress, keccak256, type Interface, type Result } from "ethers";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { exitBytes, type Exit } from "../../../sdk/layer2/exit";
import { LedgerAccount } from "../../../sdk/layer2/ledgerAccount";
import { exitFee } from "../coins";
import { balancesOf, signerOf, type Guest, type Owner } from "./guest";
import { askLayer1 } from "./layer1";
import { ServerError, ask, type ReadyNetwork, type Server } from "./network";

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

/**
 * Withdraws all coins to `to` on layer 1, with a fee for the sponsor, which pays them at once. Throws ServerError
 * `NOT_AN_ADDRESS`, `NO_COINS`, and `NO_PAYOUTS` if this site has no sponsor.
 */
export async function cashOut(
  server: Server,
  network: ReadyNetwork,
  guest: Guest,
  owner: Owner,
  to: string,
): Promise<void> {
  const receiver = to.trim();
  if (!isAddress(receiver) || getAddress(receiver) === ZeroAddress) throw new ServerError("NOT_AN_ADDRESS");
  const balances = (await balancesOf(guest)).filter(({ amount }) => amount > 0n);
  if (balances.length === 0) throw new ServerError("NO_COINS");
  // Nothing is withdrawn unless a sponsor answers.
  await askForPayment(server, guest);
  const signer = signerOf(network, await owner.unlock());
  for (const balance of balances) {
    const account = new LedgerAccount(guest.api, balance.account, signer);
    await account.withdraw(balance, balance.amount, getAddress(receiver), exitFee(balance.amount));
    await askForPayment(server, guest);
  }
}

/** Returns a player's withdrawals, newest first, and reminds the sponsor of those that wait. */
export async function payoutsOf(server: Server, { rollup }: ReadyNetwork, guest: Guest): Promise<readonly Payout[]> {
  const leaves = await guest.api.exitsOf(guest.address.toLowerCase());
  const exits = leaves.filter((leaf): leaf is Exit => leaf.kind === "Exit" && leaf.asset === 0).reverse();
  if (exits.length === 0) return [];
  const [vault] = await read(server, rollup, ROLLUP, "vault");
  const payouts = await Promise.all(exits.map((exit) => payoutOf(server, vault as string, exit)));
  if (payouts.some(({ state }) => state === "waiting")) await askForPayment(server, guest);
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

async function askForPayment(server: Server, { address }: Guest): Promise<void> {
  await ask(server, "/sponsor/exits", { address }).catch((error: unknown) => {
    throw error instanceof ServerError && error.code === "NOT_FOUND" ? new ServerError("NO_PAYOUTS") : error;
  });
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
