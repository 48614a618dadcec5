import { getBytes } from "ethers";
import { LIVE_CALL_GAS, LIVE_TABLE } from "../../../protocol/game/live";
import { MILLIS } from "../../../protocol/layer2/batches/batchRateLimiter";
import { Lock } from "../../../sdk/live/lock";
import { Random } from "../../../test/support/random";
import { ACCOUNTS, PLAYERS, chargePerMove } from "../layer2/gameCharge";
import { makeAccounts } from "../layer2/transfers";

const WAGER = 10n ** 15n;

/**
 * Returns the milliseconds that the batch rate limit charges for a duel with a wager, at the rates of every deployment.
 * A duel has four transactions, of which the verdict is the only move.
 * @param code The deployed bytecode of the rules, in hex.
 */
export async function chargeMsPerDuel(code: string): Promise<number> {
  const accounts = await makeAccounts(ACCOUNTS, 1);
  const lock = new Lock(PLAYERS);
  const guests = accounts.owners[0] as Uint8Array;
  const terms = { ...LIVE_TABLE, allowsItems: 1, stake: WAGER, setup: lock.setup, guests };
  const scripts = [[{ player: 0, move: lock.verdict([10_000n, 0n]) }]];
  const duel = { code: getBytes(code), callGas: LIVE_CALL_GAS, scripts, terms };
  return (await chargePerMove(accounts, duel, new Random(1))) / Number(MILLIS);
}
