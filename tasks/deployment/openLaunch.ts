import { existsSync } from "node:fs";
import { basename, relative } from "node:path";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { checkOnChain, requireValidGenesis } from "../../deploy/chainChecks";
import { DeploymentError } from "../../deploy/deploymentError";
import { collectNetworkSettings, type NetworkSettings } from "../../deploy/networkFile";
import { readLiveParameters, requiredSettings, type DeploymentParameters } from "../../deploy/parameters";
import { AccountRules } from "../../deploy/parameters/accounts";
import { EnvironmentReader } from "../../deploy/parameters/environment";
import { checkExposure } from "../../deploy/parameters/exposure";
import { withoutInherited } from "../../deploy/parameters/inheritedValues";
import { Problems } from "../../deploy/parameters/problems";
import { applyLaunchRules, applyRules } from "../../deploy/validateParameters";
import { isLocalChain, isTestChain } from "../../protocol/chains";
import { counted } from "../../protocol/counted";
import { documentLink, taskCommand } from "../../runtime/hints";
import { deployPath } from "../../runtime/installation";
import { draftParameters } from "../networkParameters";
import { openSession, withExplainedErrors, type Session } from "../session";
import type { TaskSigner } from "../signers/accounts";
import { TaskError } from "../taskError";
import type { CommonArgs } from "../taskParams";
import { checkEnvironment } from "./checkEnvironment";

/** A deployment from a network's own settings, whose parameters have passed every check that needs no build. */
export interface Launch {
  /** It reads the artifacts of the local build, so compile before you deploy. */
  readonly session: Session;
  readonly account: TaskSigner;
  readonly parameters: DeploymentParameters;
}

/**
 * Connects to the task's network, and reads and checks its parameters.
 *
 * @throws TaskError that lists every problem that can be found. A missing key or an unreachable RPC endpoint is part of
 * the list, and skips only the checks that need it.
 */
export async function openLaunch(hre: HardhatRuntimeEnvironment, args: CommonArgs): Promise<Launch> {
  const offline = checkOffline(hre.network);
  const session = await attempt(openSession(hre, { ...args, noCompile: true }));
  if (session instanceof TaskError) throw rejection(offline, [session]);

  const draft = await withExplainedErrors(session, () => draftParameters(session));
  const { parameters, settings, problems } = draft;
  const account = await attempt(session.signer());
  const deployer = account instanceof TaskError ? session.from : account.address;
  const rules = new AccountRules(deployer, parameters.live, withoutInherited(problems.invalid, parameters, settings));
  applyRules(parameters, rules);
  const checking = withExplainedErrors(session, async () => {
    await checkOnChain(session.provider, parameters, rules);
    await checkEnvironment(session, draft, problems.invalid);
    // The remaining rules depend on what is left to deploy, which the preflight finds out exactly. They are applied
    // here only to spare a new deployment a second rejection.
    if (problems.keys.length === 0 || existsSync(session.deploymentPath)) return;
    applyLaunchRules(parameters, rules.report);
    await requireValidGenesis(session.provider, parameters, rules.report);
    checkExposure(parameters, await session.time(), rules.report);
  });
  const checked = await attempt(session.waitFor("the checks of the configured accounts", checking));

  const failures = [account, checked].filter((outcome) => outcome instanceof TaskError);
  if (account instanceof TaskError || failures.length > 0 || problems.keys.length > 0) {
    throw rejection(problems, failures);
  }
  return { session, account, parameters };
}

/**
 * Returns the problems with a live network's settings that show without an RPC endpoint or a key.
 *
 * @throws TaskError if none of the required values is set, or if the network file is not a YAML map.
 */
function checkOffline({ name, config }: HardhatRuntimeEnvironment["network"]): Problems {
  const problems = new Problems();
  if (config.chainId === undefined || isLocalChain(BigInt(config.chainId))) return problems;
  const chainId = BigInt(config.chainId);
  const { settings, file } = loadSettings(name, problems);
  const read = new EnvironmentReader(settings, problems.unreadable);
  const parameters = readLiveParameters(name, chainId, read);
  applyRules(parameters, new AccountRules(undefined, true, withoutInherited(problems.invalid, parameters, settings)));

  const required = requiredSettings(name, chainId, settings);
  if (file === undefined || required.some((key) => read.optional(key) !== undefined)) return problems;
  const trial = `To try the network with one key and no settings, run:\n  ${taskCommand("deploy")} --network trial\n\n`;
  const own = deployPath("networks", basename(file));
  // The package's own file would be lost with `node_modules`.
  const copy = file === own ? "" : `copy that file to ${relative(".", own)}, and `;
  const guide = documentLink("docs/guides/deploy/deploy-contracts.md");
  throw new TaskError(
    `${relative(".", file)} is not filled in, so nothing was sent.\n\n${isTestChain(chainId) ? trial : ""}` +
      `To launch a network of your own, ${copy}set these values (${guide}):\n` +
      problems.lines.map((line) => `  ${line}`).join("\n"),
  );
}

function loadSettings(network: string, problems: Problems): NetworkSettings {
  try {
    return collectNetworkSettings(network, process.env, problems);
  } catch (error) {
    throw error instanceof DeploymentError ? new TaskError(error.message, error) : error;
  }
}

/** Returns a `TaskError` instead of throwing it, so that the other checks can still run. */
function attempt<Result>(step: Promise<Result>): Promise<Result | TaskError> {
  return step.catch((error: unknown) => {
    if (error instanceof TaskError) return error;
    throw error;
  });
}

function rejection({ lines }: Problems, failures: readonly TaskError[]): TaskError {
  const heading = `The deployment parameters have ${counted(lines.length, "problem")}, so nothing was sent:`;
  const list = lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];
  return new TaskError([...list, ...failures.map(({ message }) => message)].join("\n"), failures[0]?.cause);
}
