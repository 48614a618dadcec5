import { task } from "hardhat/config";
import { parseChainId, parseId, parseWhole } from "../../parseValues";
import { withExplainedErrors, openSession } from "../../session";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { openBridge } from "./openBridge";
import { formatNative } from "../../formatNative";

withCommonParams(
  task(
    "asset:describe",
    "Copies an item's URI and royalty to another chain, so that wallets and marketplaces there can read them",
  ),
)
  .addParam("item", "Item ID")
  .addParam("chain", "ID of the target chain")
  .addOptionalParam("gas", "Gas limit on the target chain, if the default for the URI's length is too low", "0")
  .setAction(async (args: CommonArgs & Readonly<Record<"item" | "chain" | "gas", string>>, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const id = parseId("item", args.item);
    const gasLimit = parseWhole("gas", args.gas);
    const { address, end } = await openBridge(session, "at home");
    const value = await withExplainedErrors(session, () => end.describeFee(chainId, id, gasLimit));
    const call = { to: address, data: end.interface.encodeFunctionData("describe", [chainId, id, gasLimit]), value };
    await submit(
      session,
      `Copy the URI and royalty of item ${id} to chain ${chainId}, for a fee of ${formatNative(session.chainId, value)}`,
      call,
    );
  });
