import { getBytes, isHexString, keccak256 } from "ethers";
import { task } from "hardhat/config";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { readSigned } from "../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../protocol/layer2/wireFormat";
import { PRICE_MARGIN } from "../../protocol/layer2/l1QueueFee";
import { openRollup } from "./layer2";
import { enqueue } from "./queue";

withCommonParams(
  task(
    "layer2:force",
    "Forces the inclusion of a signed layer 2 transaction through the L1 queue, which the sequencer cannot skip",
  ),
  "entry",
)
  .addParam("signed", "Signed transaction in hex, as printed by `layer2:play --sign`")
  .setAction(async (args: CommonArgs & { readonly signed: string }, hre): Promise<bigint> => {
    const session = await openSession(hre, args);
    const contracts = await openRollup(session);
    const { rollup } = contracts;
    const reader = new WireReader(isHexString(args.signed, true) ? getBytes(args.signed) : new Uint8Array());
    const signed = readSigned(reader);
    if (signed === undefined || reader.left !== 0) {
      throw new TaskError(`--signed ${args.signed}: expected exactly one complete signed layer 2 transaction, in hex.`);
    }
    const price = await rollup.forcePrice(args.signed);
    const data = rollup.interface.encodeFunctionData("force", [args.signed]);
    const call = { to: await rollup.getAddress(), data, value: PRICE_MARGIN * price, price };
    return enqueue(
      session,
      contracts,
      `Force the inclusion of the ${signed.transaction.kind} transaction ${keccak256(args.signed)}`,
      call,
    );
  });
