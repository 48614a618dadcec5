import { expect } from "chai";
import { ContractFactory, concat, dataSlice, hexlify, toBeHex, type JsonRpcProvider } from "ethers";
import hre from "hardhat";
import { startAnvil, type LocalNode } from "../../../../../devnet/nodes/nodes";
import { deployed } from "../../../../../sdk/chain/mined";
import { TicTacToeSurveyMock__factory, type TicTacToeSurveyMock } from "../../../../../typechain-types";
import {
  EMPTY,
  mover,
  isOver,
  shares,
  move,
  expire,
  encode,
  type Position,
} from "../../../../contracts/game/ticTacToeModel";
import { providerAt } from "../../../../support/localAccounts";

const REJECTED = "0xffffff";

/** All reachable positions, by state. */
function reachable(): ReadonlyMap<string, Position> {
  const seen = new Map<string, Position>([[encode(EMPTY), EMPTY]]);
  const queue = [EMPTY];
  for (let position = queue.pop(); position !== undefined; position = queue.pop()) {
    const cells = [0, 1, 2, 3, 4, 5, 6, 7, 8];
    for (const next of [
      ...([0, 1] as const).map((late) =>
        isOver(position as Position) ? undefined : { ...(position as Position), late },
      ),
      ...cells.map((cell) => move(position as Position, mover(position as Position), cell)),
    ]) {
      if (next === undefined || seen.has(encode(next))) continue;
      seen.set(encode(next), next);
      queue.push(next);
    }
  }
  return seen;
}

/** Expected answers of the rules about a state, in the format of `TicTacToeSurveyMock`. */
function record(position: Position): string {
  const orRejected = (next: Position | undefined): string => (next === undefined ? REJECTED : encode(next));
  const moves = [0, 1].flatMap((player) =>
    Array.from({ length: 10 }, (_, cell) => orRejected(move(position, player, cell))),
  );
  const [first, second] = shares(position);
  return concat([
    toBeHex(mover(position), 1),
    isOver(position) ? "0x01" : "0x00",
    toBeHex(first, 2),
    toBeHex(second, 2),
    orRejected(expire(position)),
    ...moves,
  ]);
}

function* chunks<Item>(items: readonly Item[], size: number): Generator<readonly Item[]> {
  for (let at = 0; at < items.length; at += size) yield items.slice(at, at + size);
}

describe("TicTacToe", () => {
  /** These calls use billions of gas. Hardhat's node traces every instruction, and would take minutes for them. */
  describe("exhaustive check of all game states", () => {
    let node: LocalNode;
    let provider: JsonRpcProvider;
    let survey: TicTacToeSurveyMock;
    let rules: string;

    before(async () => {
      node = await startAnvil({ chainId: 31_337, args: ["--gas-limit", "1000000000"] });
      provider = providerAt(node.url);
      const signer = await provider.getSigner(0);
      const deploy = async (name: string): Promise<string> => {
        const { abi, bytecode } = await hre.artifacts.readArtifact(name);
        const contract = await new ContractFactory(abi, bytecode, signer).deploy();
        await deployed(contract);
        return contract.getAddress();
      };
      rules = await deploy("TicTacToe");
      survey = TicTacToeSurveyMock__factory.connect(await deploy("TicTacToeSurveyMock"), provider);
    });

    after(async () => {
      provider.destroy();
      await node.stop();
    });

    it("matches the reference model on turn, game end, payouts, timeouts and moves in every reachable state", async () => {
      const positions = [...reachable()];
      expect(positions.filter(([, { late }]) => late === undefined)).to.have.length(5_478);
      for (const some of chunks(positions, 100)) {
        const records = await survey.survey(rules, concat(some.map(([state]) => state)), { gasLimit: 1_000_000_000 });
        for (const [at, [state, position]] of some.entries()) expect(records[at], state).to.equal(record(position));
      }
    });

    it("accepts every reachable board and rejects every unreachable one, with and without a timed-out player", async () => {
      const known = reachable();
      const states: string[] = [];
      for (let board = 0; board < 3 ** 9; ++board) {
        const cells = Array.from({ length: 9 }, (_, at) => [undefined, 0, 1][Math.floor(board / 3 ** at) % 3] as 0 | 1);
        const marks = encode({ cells });
        for (const late of [0, 1 + (board % 3)]) states.push(toBeHex(Number(marks) + late * 2 ** 18, 3));
      }
      for (const some of chunks(states, 500)) {
        const responses = await survey.accepted(rules, concat(some), { gasLimit: 1_000_000_000 });
        for (const [at, state] of some.entries()) {
          const position = known.get(state);
          const expected = position === undefined ? 0 : isOver(position) ? 5 : 7;
          if (Number(dataSlice(responses, at, at + 1)) !== expected) {
            expect(dataSlice(responses, at, at + 1), state).to.equal(hexlify(Uint8Array.of(expected)));
          }
        }
      }
    });

    it("rejects states in which both players mark the same cell or unused bits are set", async () => {
      const states: string[] = [];
      for (let first = 1; first < 512; ++first) {
        for (const second of [first, first & -first, 511]) states.push(toBeHex(first + second * 512, 3));
      }
      for (let bit = 20; bit < 24; ++bit) states.push(toBeHex(2 ** bit, 3), toBeHex(2 ** bit + 2 ** 18, 3));
      const responses = await survey.accepted(rules, concat(states), { gasLimit: 1_000_000_000 });
      expect(responses).to.equal(`0x${"00".repeat(states.length)}`);
    });
  });
});
