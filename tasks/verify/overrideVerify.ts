import { subtask, task } from "hardhat/config";
import { VERIFY_DESCRIPTION, verifyContract, type VerifyRequest } from "./verifyContract";
import { withJsonFlag } from "../jsonFlag";

/*
 * Takes over hardhat-verify's `verify` task in a checkout. The plugin by itself cannot use ETHERSCAN_API_URL, does not
 * know the recorded constructor arguments, and sends the compiler's version without the commit hash that explorers
 * require.
 */

withJsonFlag(task("verify", VERIFY_DESCRIPTION)).setAction((args, _hre, runSuper) => runSuper(args));

subtask("verify:etherscan", async (args: object, hre): Promise<void> => {
  const request = (await hre.run("verify:etherscan-resolve-arguments", args)) as VerifyRequest;
  await verifyContract(hre, request);
});
