import { getBytes, hexlify, isHexString, type InterfaceAbi } from "ethers";
import { task } from "hardhat/config";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { callGasProblem, describeCallGas, missingFunctions } from "../../protocol/game/rulesCheck";
import { compileProject } from "../artifacts";
import { parseAccount } from "../parseValues";
import { TaskError } from "../taskError";
import { requireAdmitted } from "./purity";
import { parseCallGas, requireLiveGas } from "./callGas";
import { MAX_CALL_GAS, MIN_CALL_GAS } from "../../protocol/game/gameCall";
import { LIVE_CALL_GAS } from "../../protocol/game/live";
import { rulesOfCode } from "../../sdk/rules/ruleBook";
import { playTrials } from "../../sdk/rules/trialGames";
import { print } from "../../sdk/terminal";
import { withJsonFlag } from "../jsonFlag";

interface CheckArgs {
  readonly rules: string;
  readonly callGas?: string;
  readonly noCompile?: boolean;
  readonly quiet?: boolean;
}

async function codeOf(hre: HardhatRuntimeEnvironment, args: CheckArgs): Promise<Uint8Array> {
  if (args.rules.startsWith("0x")) {
    return getBytes(await hre.ethers.provider.getCode(parseAccount("rules", args.rules)));
  }
  await compileProject(hre, args, `--rules ${args.rules}`);
  if (!(await hre.artifacts.artifactExists(args.rules))) {
    throw new TaskError(`--rules ${args.rules}: expected an address or the name of a compiled contract.`);
  }
  const { abi, deployedBytecode } = await hre.artifacts.readArtifact(args.rules);
  const missing = missingFunctions(abi as InterfaceAbi);
  if (missing.length > 0) {
    throw new TaskError(`${args.rules} does not implement the game interface. It is missing ${missing.join(", ")}.`);
  }
  if (!isHexString(deployedBytecode)) {
    throw new TaskError(
      `${args.rules} links an external library, which game rules cannot do. Make the library's functions internal.`,
    );
  }
  return getBytes(deployedBytecode);
}

/** Checks the gas limit of a real-time game, whose matches cannot be tried as moves. Returns the size of its code. */
function checkLiveGame(code: Uint8Array, args: CheckArgs): number {
  const callGas = args.callGas === undefined ? LIVE_CALL_GAS : parseCallGas(args.callGas);
  requireLiveGas(callGas);
  if (args.quiet !== true) {
    print(`${args.rules} is admitted: ${code.length} bytes of pure code`);
    print(`It is a real-time game, so register it with --call-gas ${callGas}.`);
    print("This task plays no trial matches. `cos-gamenet check` plays them in a project made with the SDK.");
  }
  return code.length;
}

withJsonFlag(
  task("game:check", "Checks whether the registry would accept a game's rules contract, and plays trial games with it"),
  "codeBytes",
)
  .addParam("rules", "Rules contract: the name of a compiled contract, or the address of a deployed one")
  .addOptionalParam("callGas", "Gas limit for each call to the rules (default: twice what the trial games need)")
  .addFlag("noCompile", "Skip compilation and use the existing build artifacts")
  .addFlag("quiet", "Print only errors")
  .setAction(async (args: CheckArgs, hre): Promise<number> => {
    const code = await codeOf(hre, args);
    requireAdmitted(args.rules, code);
    const rules = await rulesOfCode(hexlify(code));
    if (await rules.isLive()) return checkLiveGame(code, args);
    const { gas: needed, fault, summary } = await playTrials(rules);
    if (fault !== undefined) throw new TaskError(`${args.rules} ${fault}`);
    const suggested = Math.min(MAX_CALL_GAS, Math.max(MIN_CALL_GAS, 2 * needed));
    const callGas = args.callGas === undefined ? suggested : parseCallGas(args.callGas);
    const problem = callGasProblem(callGas, needed);
    if (problem !== undefined) throw new TaskError(`--call-gas ${callGas}: ${problem}`);
    if (args.quiet !== true) {
      print(`${args.rules} is admitted: ${code.length} bytes of pure code`);
      print(summary);
      print(`with --call-gas ${callGas} ${describeCallGas(callGas)}`);
      print("Trial games use the default setup and simple moves. Test your most expensive states with this gas limit.");
    }
    return code.length;
  });
