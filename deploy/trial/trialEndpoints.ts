import { probeEndpoints, requireEndpoints, serving } from "../../runtime/chain/endpointProbe";
import { RelayerError } from "../../runtime/errors";
import { documentLink } from "../../runtime/hints";
import { DeploymentError } from "../deploymentError";
import type { Environment } from "../parameters/environment";
import { httpUrlProblem } from "../../runtime/secretUrl";
import { RPC_SETTING, TRIAL_CHAIN_ID, testnetRpcUrls } from "./trialNetwork";

/** The timeout of the requests of a trial's relayers. It is long, because public endpoints can be slow. */
export const REQUEST_TIMEOUT_MS = 20_000;

/**
 * Probes the trial's RPC endpoints, and prints what each of them lacks.
 * @returns The URLs that the relayers can use.
 * @throws `DeploymentError` if an endpoint serves another chain, or if none serves a method that a relayer needs.
 */
export async function requireTrialEndpoints(
  environment: Environment,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const options = { urls: testnetRpcUrls(environment), chainId: TRIAL_CHAIN_ID, timeoutMs: REQUEST_TIMEOUT_MS };
  try {
    const { urls, warnings } = await requireEndpoints(options, RPC_SETTING, signal);
    for (const warning of warnings) say(`  ${warning}`);
    say("RPC: finalized blocks, proofs and logs are available.");
    return urls;
  } catch (error) {
    if (!(error instanceof RelayerError) || error.code !== "CONFIG_INVALID") throw error;
    const problems = error.context.problems as readonly string[];
    throw new DeploymentError(
      `${problems.join("\n  ")}\nNothing was sent. Set ${RPC_SETTING} to one or more RPC URLs of BSC's testnet, ` +
        `separated by commas. ${documentLink("docs/guides/deploy/rpc-providers.md")} lists providers.`,
      { cause: error },
    );
  }
}

/**
 * Chooses the endpoint for a program that uses only one. That is the first one that serves logs, or else the first one
 * that works at all.
 * @throws `DeploymentError` if a URL is malformed. The message omits the URL, which may contain an API key.
 */
export async function chooseEndpoint(urls: readonly string[], signal: AbortSignal): Promise<string> {
  const problem = urls.map(httpUrlProblem).find((each) => each !== undefined);
  if (problem !== undefined) {
    throw new DeploymentError(`every RPC URL must be an HTTP or HTTPS URL. ${problem}.`, { key: RPC_SETTING });
  }
  const [first = ""] = urls;
  if (urls.length === 1) return first;
  const { endpoints } = await probeEndpoints({ urls, chainId: TRIAL_CHAIN_ID, hasVotes: false }, signal);
  const best = serving(endpoints, "logs")[0] ?? serving(endpoints, "blocks")[0];
  return best?.url ?? first;
}
