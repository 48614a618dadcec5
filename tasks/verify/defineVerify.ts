import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { task, types } from "hardhat/config";
import type { QualifiedName } from "../../deploy/contracts";
import { parseAccount } from "../parseValues";
import { TaskError } from "../taskError";
import { VERIFY_DESCRIPTION, verifyContract } from "./verifyContract";
import { withJsonFlag } from "../jsonFlag";

// The npm package's `verify` task. It has the parameters of hardhat-verify's, which the package does not load.

interface VerifyArgs {
  readonly address: string;
  readonly constructorArgsParams: readonly string[];
  readonly constructorArgs?: string;
  readonly contract?: QualifiedName;
}

withJsonFlag(task("verify", VERIFY_DESCRIPTION))
  .addPositionalParam("address", "Address of the contract")
  .addOptionalVariadicPositionalParam("constructorArgsParams", "Arguments of its constructor", [])
  .addOptionalParam("constructorArgs", "JavaScript module that exports those arguments", undefined, types.inputFile)
  .addOptionalParam("contract", "Qualified name of the contract, such as contracts/qsc/QSC.sol:QSC")
  .setAction(async (args: VerifyArgs, hre): Promise<void> => {
    const address = parseAccount("address", args.address);
    await verifyContract(hre, { address, constructorArgs: await argumentsOf(args), contractFQN: args.contract });
  });

async function argumentsOf({ constructorArgs: file, constructorArgsParams }: VerifyArgs): Promise<readonly unknown[]> {
  if (file === undefined) return constructorArgsParams;
  if (constructorArgsParams.length > 0) {
    throw new TaskError("Give the constructor's arguments after the address or with --constructor-args, but not both.");
  }
  const module = (await import(pathToFileURL(resolve(file)).href)) as { readonly default?: unknown };
  if (!Array.isArray(module.default)) throw new TaskError(`--constructor-args: ${file} must export an array.`);
  return module.default;
}
