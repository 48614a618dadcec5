import { getBytes, hexlify, isHexString, type InterfaceAbi } from "ethers";
import { task } from "hardhat/config";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { describeCallGas, missingFunctions } from "../../protocol/game/rulesCheck";
import { parseAccount } from "../parseValues";
import { TaskError } from "../taskError";
import { requireAdmitted } from "./purity";
import { parseCallGas } from "./callGas";
import { MAX_CALL_GAS, MIN_CALL_GAS } from "../../protocol/game/gameCall";
import { rulesOfCode } from "../../sdk/rules/ruleBook";
import { playTrials } from "../../sdk/rules/trialGames";

interface CheckArgs {
  readonly rules: string;
  readonly callGas?: string;
  readonly noCompile?: boolean;
  readonly quiet?: boolean;
}

async function codeOf(hre: HardhatRuntimeEnvironment, args: CheckArgs): Promise<Uint8Array> {
  if (args.rules.startsWith("0x"))
    return getBytes(await hre.ethers.provider.getCode(parseAccount("rules", args.rules)));
  if (args.noCompile !== true) await hre.run("compile", { quiet: true });
  if (!(await hre.artifacts.artifactExists(args.rules))) {
    throw new TaskError(`--rules ${args.rules}: neither an address nor a contract of this build`);
  }
  const { abi, deployedBytecode } = await hre.artifacts.readArtifact(args.rules);
  const missing = missingFunctions(abi as InterfaceAbi);
  if (missing.length > 0) throw new TaskError(`${args.rules} is no game: it has no ${missing.join(", ")}`);
  if (!isHexString(deployedBytecode)) {
    throw new TaskError(`${args.rules} links a library: make the library's functions internal`);
  }
  return getBytes(deployedBytecode);
}

task("game:check", "Says whether the registry admits a game's rules, and tries them in trial games")
  .addParam("rules", "A contract of this build by its name, or one on the network by its address")
  .addOptionalParam("callGas", "Gas that each call is to get; default: twice what trial games need")
  .addFlag("noCompile", "Do not compile before")
  .addFlag("quiet", "Print nothing but errors")
  .setAction(async (args: CheckArgs, hre): Promise<number> => {
    const code = await codeOf(hre, args);
    requireAdmitted(args.rules, code);
    const { gas: needed, fault, summary } = await playTrials(await rulesOfCode(hexlify(code)));
    if (fault !== undefined) throw new TaskError(`${args.rules} ${fault}`);
    const suggested = Math.min(MAX_CALL_GAS, Math.max(MIN_CALL_GAS, 2 * needed));
    const callGas = args.callGas === undefined ? suggested : parseCallGas(args.callGas);
    if (callGas < needed) throw new TaskError(`--call-gas ${callGas}: a call in a trial game needs ${needed}`);
    if (args.quiet !== true) {
      console.log(`${args.rules} is admitted: ${code.length} bytes of pure code`);
      console.log(summary);
      console.log(`with --call-gas ${callGas} ${describeCallGas(callGas)}`);
      console.log("trials have the default setup and simple moves: test your heaviest states with that gas");
    }
    return code.length;
  });
