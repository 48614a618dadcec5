import { Command, InvalidArgumentError } from "commander";
import { ZeroAddress } from "ethers";
import { DeploymentError } from "../../deploy/deploymentError";
import { lostEndpoint, nodeErrorOf } from "../../sdk/chain/rpcErrors";
import { withTrialLock } from "../../deploy/trial/runningTrial";
import { testnetRpcUrls, trialPaths, type TrialPaths } from "../../deploy/trial/trialNetwork";
import { TRIAL_MAX_GAS_PRICE } from "../../deploy/trial/trialParameters";
import { parseAddress } from "../../protocol/input/address";
import { flagValue, idFlag } from "../../runtime/flagValue";
import { programUsage } from "../../runtime/hints";
import { RecordError } from "../../sdk/records/recordError";
import { exitOnAbort, runAndExit } from "../runAndExit";
import { endTrial } from "./endTrial";
import { runTrial } from "./runTrial";
import { printError } from "../../sdk/terminal";
import { projectPath } from "../../runtime/installation";
import { readDotenv } from "../../tasks/dotenv/readDotenv";
import { parseGasPrice } from "../../sdk/chain/gasPrice";

// The entry point of `npm run trial`. See docs/tutorials/testnet-trial.md.

const parseRecipient = flagValue((text) => {
  const address = parseAddress(text);
  if (address === ZeroAddress) throw new InvalidArgumentError("Expected the address of your own account.");
  return address;
});

const parseMaxGasPrice = flagValue((text) => {
  const wei = parseGasPrice(text);
  if (wei < TRIAL_MAX_GAS_PRICE) throw new InvalidArgumentError("Expected a price in gwei that is at least 0.2.");
  return wei;
});

function parseNonce(text: string, earlier: readonly number[] = []): readonly number[] {
  return [...earlier, idFlag(0)(text)];
}

interface SendingFlags {
  readonly maxGasPrice?: bigint;
  readonly nonce?: readonly number[];
}

const sendingOf = ({ maxGasPrice = TRIAL_MAX_GAS_PRICE, nonce = [] }: SendingFlags) => ({ maxGasPrice, nonces: nonce });

/** Loads `.env`, because the trial must use the same endpoints and folder as the task that deployed it. */
function trialSettings(): { readonly paths: TrialPaths; readonly urls: readonly string[] } {
  Object.assign(process.env, readDotenv(projectPath(), process.env));
  return { paths: trialPaths(process.env), urls: testnetRpcUrls(process.env) };
}

/** Prints an error without a stack trace. The full message of an ethers error has the RPC URL, so it is not printed. */
function report(error: unknown): void {
  const reason = lostEndpoint(error) ?? nodeErrorOf(error).message;
  const isExplained = error instanceof DeploymentError || error instanceof RecordError;
  const message = isExplained ? error.message : `${reason}\nRun the command again to continue.`;
  // The sender's advice names the setting that limits the price of other commands.
  printError(message.replace(/(?<!line \d+: .*)GAS_PRICE/, "--max-gas-price"));
  process.exitCode = 1;
}

runAndExit(async (signal) => {
  // Every step can be resumed, so there is nothing to finish until the validators run.
  const onReady = exitOnAbort(signal);

  const program = new Command(programUsage("trial"))
    .description("Run a trial's four validators and its second chain, until Ctrl-C")
    .option("--site", "also serve the web app", false)
    .option("--max-gas-price <gwei>", "highest gas price to pay (default: 0.2)", parseMaxGasPrice)
    .option(
      "--nonce <number>",
      "replace a pending transaction that has this nonce and no record (repeatable)",
      parseNonce,
    )
    .action(({ site, ...flags }: SendingFlags & { readonly site: boolean }) => {
      const { paths } = trialSettings();
      return withTrialLock(paths, () => runTrial({ paths, hasSite: site, ...sendingOf(flags), onReady }, signal));
    });
  program
    .command("end")
    .description("return the funds of all the trial's accounts, and delete its data")
    .requiredOption("--to <address>", "account that receives the funds", parseRecipient)
    .action(({ to }: { to: string }) => {
      const { paths, urls } = trialSettings();
      const sending = sendingOf(program.opts<SendingFlags>());
      return withTrialLock(paths, () => endTrial({ paths, urls, to, ...sending }, signal));
    });
  await program.parseAsync().catch(report);
});
