import { expect } from "chai";
import { Interface, ZeroAddress, ZeroHash } from "ethers";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import { GAME_ASSETS } from "../../protocol/abi/gameAssets";
import { NODE_STAKING } from "../../protocol/abi/nodeStaking";
import { ROLLUP, type RollupAbi } from "../../protocol/abi/rollup";
import { SAFE } from "../../protocol/abi/safe";
import { VESTING } from "../../protocol/abi/vesting";
import { isEvent } from "../../protocol/api/indexedEvents";
import type { IndexedEvent } from "../../protocol/api/indexerApi";
import { fieldsOf, type Views } from "../../protocol/contractAbi";
import type { ErrorCatalogue } from "../../protocol/contractErrors/explanation";
import { revertName } from "../../runtime/chain/callResult";
import type { ContractRevert } from "../../runtime/errors";
import type { ContractClient } from "../../sdk/chain/contractClient";
import type { Handlers } from "../../services/indexer/handlers/handler";
import type { Contract } from "../../web/src/chain/chain";
import type { UserFacingError } from "../../web/src/ui/userFacingError";

const ACCOUNT = "0x000000000000000000000000000000000000000A";

describe("ContractAbi", () => {
  it("encodes a call as ethers does, with a struct given by its field names", () => {
    const state = { root: ZeroHash, nextLeaf: 1, queue: 2n, work: 3n };
    const claim = { queueTime: 6n, time: 5n, state, parentBlock: 4n, parent: new Uint8Array(32) };
    const positional = [[ZeroHash, 4, [ZeroHash, 1, 2, 3], 5, 6], 7];
    expect(ROLLUP.encodeFunctionData("postBlobs", [claim, 7])).to.equal(
      new Interface(ROLLUP.dynamic.fragments).encodeFunctionData("postBlobs", positional),
    );
  });

  it("selects an overloaded function by its signature, and parses it by its bare name", () => {
    const call = VESTING.parseTransaction({ data: VESTING.encodeFunctionData("release(address)", [ACCOUNT]) });
    expect(call?.name === "release" && [...call.args]).to.deep.equal([ACCOUNT]);
  });

  it("unwraps a single return value, and exposes multiple return values by position and by name", () => {
    const decimals = COS_TOKEN.dynamic.encodeFunctionResult("decimals", [18]);
    expect(COS_TOKEN.decodeReturned("decimals", decimals) satisfies bigint).to.equal(18n);
    const encoded = NODE_STAKING.dynamic.encodeFunctionResult("depositOf", [3, 4]);
    const deposit = NODE_STAKING.decodeReturned("depositOf", encoded);
    expect([deposit[0], deposit.position, deposit[1], deposit.bondedUntil]).to.deep.equal([3n, 3n, 4n, 4n]);
  });

  it("encodes an event from its fields in any order, and decodes it again", () => {
    const log = COS_TOKEN.encodeEventLog("Transfer", { value: 5, to: ACCOUNT, from: ZeroAddress });
    const fields = { from: ZeroAddress, to: ACCOUNT, value: 5n };
    expect(fieldsOf(COS_TOKEN.decodeEventLog("Transfer", log))).to.deep.equal(fields);
    expect(() => COS_TOKEN.decodeEventLog("Approval", log)).to.throw(TypeError);
  });

  it("looks up an error's name by its four-byte selector, ignoring any data after it", () => {
    const { selector } = ROLLUP.getError("BatchIsFinal");
    const names = [selector, `${selector}ff`, selector.slice(0, 8), "0x"].map((data) => ROLLUP.errorName(data));
    expect(names).to.deep.equal(["BatchIsFinal", "BatchIsFinal", undefined, undefined]);
  });
});

/*
 * The functions below never run. The type check in `npm run lint` fails if a line that is marked as an error compiles.
 */

export function rejectsWrongCalls(data: string): void {
  // @ts-expect-error The function does not exist.
  ROLLUP.encodeFunctionData("commitProofs", [ZeroHash]);
  // @ts-expect-error A third-party contract does not have the function either.
  SAFE.encodeFunctionData("enableModules", [ACCOUNT]);
  // @ts-expect-error The arguments are missing.
  ROLLUP.encodeFunctionData("commitProof");
  // @ts-expect-error There is one argument too many.
  ROLLUP.encodeFunctionData("commitProof", [ZeroHash, 1]);
  // @ts-expect-error The address and the amount are swapped.
  COS_TOKEN.encodeFunctionData("transfer", [1n, ACCOUNT]);
  // @ts-expect-error A string is not an integer.
  COS_TOKEN.encodeFunctionData("transfer", [ACCOUNT, ACCOUNT]);
  // @ts-expect-error An overloaded function needs its signature.
  VESTING.encodeFunctionData("release", [ACCOUNT]);
  const claim = { parent: ZeroHash, parentBlock: 0, time: 0, queueTime: 0 };
  // @ts-expect-error The nested struct lacks `gas`.
  ROLLUP.encodeFunctionData("postBlobs", [{ ...claim, state: { root: ZeroHash, nextLeaf: 0, queue: 0 } }, 1]);
  // @ts-expect-error Even a `uint8` is decoded as a bigint.
  COS_TOKEN.decodeReturned("decimals", data) satisfies number;
  // @ts-expect-error The struct has no such field.
  ROLLUP.decodeReturned("head", data).queueSize;
  // @ts-expect-error The function returns two values.
  NODE_STAKING.decodeReturned("depositOf", data) satisfies bigint;
}

export function rejectsWrongEvents(log: { topics: string[]; data: string }, indexed: IndexedEvent): void {
  // @ts-expect-error The event does not exist.
  ROLLUP.getEvent("BatchPost");
  const event = ROLLUP.parseLog(log);
  // @ts-expect-error Another contract has this event.
  if (event?.name === "Transfer") return;
  // @ts-expect-error Another event has this field.
  if (event?.name === "BatchPosted") event.args.epoch;
  // @ts-expect-error In ethers' result, `values` is the array method and not the event's field.
  GAME_ASSETS.decodeEventLog("TransferBatch", log).values;
  // @ts-expect-error No contract has this event.
  isEvent(indexed, "BatchPost");
  // @ts-expect-error The indexer stores integers as strings.
  if (isEvent(indexed, "BatchPosted")) indexed.args.number satisfies bigint;
}

export const rejectsWrongHandlers: readonly Handlers<RollupAbi>[] = [
  // @ts-expect-error The event does not exist.
  { BatchPost: () => undefined },
  // @ts-expect-error Another event has this field.
  { BatchPosted: ({ text }) => text("epoch") },
];

export function rejectsWrongErrors(revert: ContractRevert, error: UserFacingError): readonly unknown[] {
  return [
    // @ts-expect-error Another contract has this error.
    revertName(COS_TOKEN, revert) === "BatchIsFinal",
    // @ts-expect-error No contract has this error.
    error.code === "BatchIsFull",
    // @ts-expect-error No contract has this error.
    { BatchIsFull: ["", ""] } satisfies ErrorCatalogue,
  ];
}

export async function rejectsWrongReads(
  sdk: ContractClient<RollupAbi>,
  web: Contract<RollupAbi>,
  view: Views<RollupAbi>,
): Promise<void> {
  // @ts-expect-error The function does not exist.
  await sdk.read("heads", []);
  // @ts-expect-error The function does not exist.
  await web.read("heads");
  // @ts-expect-error The function does not exist.
  await view("heads");
  // @ts-expect-error The argument is missing.
  await web.read("batchHashOf");
  // @ts-expect-error The argument is an integer.
  await view("batchHashOf", ZeroHash);
  // @ts-expect-error The result is a hex string.
  (await sdk.read("batchHashOf", [1n])) satisfies bigint;
  // @ts-expect-error A caller cannot choose the result's type.
  await web.read<string>("BOND");
}
