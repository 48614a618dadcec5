import { getBytes } from "ethers";
import { buildArtifacts } from "../../../deploy/contracts";
import { METER, SEGMENT_METER } from "../../../protocol/layer2/batches/meter";
import { leafContextOf } from "../../../protocol/layer2/transactions/leafContext";
import { FREE_SEAT, RUNNING } from "../../../protocol/layer2/ledger/leaves";
import { encodeTransaction, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import { RulesBookExecutor } from "../../../sdk/rules/rulesExecutor";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import { contextOf, makeAccounts, type Load } from "./transfers";

/** The tic-tac-toe cells in the order in which the players mark them. The game ends in a draw. */
const FIELDS = [0, 1, 2, 4, 3, 5, 7, 6, 8];
const MOVE_SECONDS = 7_200;
/** Maximum number of moves in one segment. */
export const MOVES_IN_SEGMENT = Math.floor(SEGMENT_METER / METER.SessionMove);

/**
 * A layer 2 state with running tic-tac-toe sessions, and all of their moves. The moves are interleaved, with one from
 * each session in turn.
 */
export interface Moves extends Load {
  readonly rules: RulesBookExecutor;
}

export async function makeMoves(sessions: number, senders: number): Promise<Moves> {
  const { ledger, crypto, digests, secrets, owners, sign } = await makeAccounts(2 * sessions, senders);
  const { deployedBytecode = "0x" } = await buildArtifacts()("TicTacToe");
  const evm = new EvmRules(await createRulesEvm(), getBytes(deployedBytecode));
  const state = (await evm.start(new Uint8Array(0), 2n)) as Uint8Array;
  const { time } = contextOf(crypto, digests);
  const game = ledger.append({
    kind: "Game",
    gameId: 1n,
    rules: new Uint8Array(20),
    asset: 0,
    rakeBps: 0,
    callGas: 1_000_000,
    fees: 0n,
    retired: 0,
  });
  const opened = Array.from({ length: sessions }, (_, session) =>
    ledger.append({
      kind: "Session",
      game,
      stake: 0n,
      players: 2,
      joined: 2,
      phase: RUNNING,
      moveSeconds: MOVE_SECONDS,

      lifeSeconds: 100 * MOVE_SECONDS,
      deadline: 2n * time,
      endsBy: 2n * time,
      items: [],
      startBy: time,
      extensions: 0,
      guests: new Uint8Array(),
      opening: BigInt(session),
      state,
      seats: [4 * session + 2, 4 * session + 4].map((balance) => ({ ...FREE_SEAT, balance })),
    }),
  );
  ledger.commit(0n);
  ledger.state();

  const moves: Uint8Array[] = [];
  for (const [turn, field] of FIELDS.entries()) {
    for (const [number, session] of opened.entries()) {
      const player = turn % 2;
      const account = 2 * number + player;
      const move: Transaction = { kind: "SessionMove", session, player, move: Uint8Array.of(field) };
      const context = leafContextOf({ leaf: (index) => ledger.committedLeaf(index) }, move);
      if (context === undefined) throw new Error("a session is missing");
      const owner = owners[account % senders] as Uint8Array;
      const signer = { holder: 2 * account + 1, owner, nonce: BigInt(turn >> 1) };
      const signature = sign(secrets[account % senders] as Uint8Array, digests.digest(move, context, signer));
      moves.push(Buffer.concat([encodeTransaction(move), signature]));
    }
  }
  const bodies = Array.from({ length: Math.floor(moves.length / MOVES_IN_SEGMENT) }, (_, segment) =>
    Uint8Array.from(
      Buffer.concat([Uint8Array.of(0), ...moves.slice(segment * MOVES_IN_SEGMENT, (segment + 1) * MOVES_IN_SEGMENT)]),
    ),
  );
  return { ledger, crypto, digests, bodies, rules: new RulesBookExecutor({ rulesAt: async () => evm }) };
}
