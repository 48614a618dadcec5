import { writeSync } from "node:fs";
import type { LeafOf } from "../../../protocol/layer2/ledger/leaves";
import { MemoryChain, accountOf, balanceOf, fund, signed, start } from "../../support/layer2/sequencer";
import { LONG_WAIT, until } from "../../support/until";

/** Players that send, each its own transfers in order. */
export const SENDERS = 4;
export const FUNDS = 10n ** 9n;

/** The contents of the log that a victim opened. */
export interface Found {
  readonly nonces: readonly string[];
  readonly balances: readonly string[];
}

const tell = (line: string): number => writeSync(1, `${line}\n`);

/**
 * Sends until it is killed; reports the log's contents, and then the acknowledged nonces. Argument: the log's
 * directory.
 */
async function main(): Promise<void> {
  const chain = new MemoryChain();
  fund(chain, SENDERS + 1, FUNDS);
  const { sequencer } = await start(chain, process.argv[2] as string, { send: false, maxUnposted: 1_000_000 });
  await until("the deposits are credited", () => sequencer.state?.leaf(balanceOf(SENDERS)) !== undefined, LONG_WAIT);
  const players = Array.from({ length: SENDERS }, (_, number) => number);
  const nonceOf = (number: number): bigint => (sequencer.state?.leaf(accountOf(number)) as LeafOf<"Account">).nonce;
  const found: Found = {
    nonces: players.map((number) => nonceOf(number).toString()),
    balances: players.map((number) =>
      (sequencer.state?.leaf(balanceOf(number)) as LeafOf<"Balance">).amount.toString(),
    ),
  };
  tell(`found ${JSON.stringify(found)}`);
  await Promise.all(
    players.map(async (number) => {
      for (let nonce = nonceOf(number); ; nonce++) {
        const transfer = {
          kind: "Transfer",
          from: balanceOf(number),
          to: balanceOf(SENDERS),
          amount: nonce + 1n,
        } as const;
        const [result] = await sequencer.intake.submit(`player ${number}`, [signed(transfer, number, nonce)]);
        if (result === undefined || !("receipt" in result)) throw new Error(`refused: ${JSON.stringify(result)}`);
        tell(`taken ${number} ${nonce}`);
      }
    }),
  );
}

if (require.main === module) void main();
