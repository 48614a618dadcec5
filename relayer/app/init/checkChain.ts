import { stringify } from "yaml";
import { requireEndpoints, serving } from "../../../runtime/chain/endpointProbe";
import { configError } from "../../../runtime/config/settings";
import { RelayerError } from "../../../runtime/errors";
import type { ChainConfig } from "../../config/config";
import { codeFinding } from "../doctor/contractFindings";
import { probeOptionsOf, type ChainUser } from "../doctor/endpointFindings";
import { providerWarnings } from "../doctor/providerWarnings";
import { parseConfig } from "../loadConfig";
import { httpUrlProblem } from "../../../runtime/secretUrl";

/** A chain as the command line describes it. */
export interface GivenChain {
  readonly urls: readonly string[];
  /** Returns the chain's entry under `chains` in the configuration file, with the given RPC URLs. */
  readonly entryOf: (urls: readonly string[]) => object;
  /** The folder of the configuration file. */
  readonly folder: string;
  /** The options that hold the RPC URLs and the deployment file. Errors name them. */
  readonly rpcOption: string;
  readonly fileOption: string;
  /** Defaults to `relayer`. */
  readonly user?: ChainUser;
}

/** A chain with only those RPC endpoints that passed the probe. */
export interface CheckedChain {
  readonly entry: object;
  readonly chain: ChainConfig;
  /** Lines to print about what the endpoints lack. */
  readonly warnings: readonly string[];
}

/**
 * Checks that a relayer can read a chain through its RPC endpoints, and that the chain's gateway is deployed.
 * @throws CONFIG_INVALID, naming the option to correct, if a check fails.
 */
export async function checkChain(given: GivenChain, signal: AbortSignal): Promise<CheckedChain> {
  const { rpcOption, fileOption } = given;
  const options = probeOptionsOf(configOf(given, given.urls));
  const { urls, warnings, endpoints } = await requireEndpoints(options, rpcOption, signal);
  const chain = configOf(given, urls);
  const withLogs = serving(endpoints, "logs").map(({ name }) => name);
  if (given.user === "site" && withLogs.length < chain.quorum) {
    throw configError([
      `${rpcOption}: A site's indexer needs eth_getLogs from ${chain.quorum} of these ${urls.length} RPC endpoints, ` +
        `but only these serve it: ${withLogs.join(", ")}. Add one that does, or remove one that does not.`,
    ]);
  }
  const { ok, subject, detail } = await codeFinding(chain, "gateway", signal);
  if (!ok) throw configError([`${fileOption}: ${subject}: ${detail}. Use this chain's deployment file.`]);
  return {
    entry: given.entryOf(urls),
    chain,
    warnings: [...warnings.map((warning) => `! ${chain.name}: ${warning}`), ...providerWarnings([chain])],
  };
}

/** Parses a chain's entry. The user has not seen the file yet, so problems name the option instead of the setting. */
function configOf({ entryOf, folder, rpcOption }: GivenChain, urls: readonly string[]): ChainConfig {
  const problem = urls.map(httpUrlProblem).find((each) => each !== undefined);
  if (problem !== undefined) {
    throw configError([`${rpcOption}: Expected http:// or https:// URLs, separated by spaces. ${problem}.`]);
  }
  const draft = stringify({ operator: "init", chains: [entryOf(urls)] });
  try {
    return parseConfig(draft, folder).chains[0] as ChainConfig;
  } catch (error) {
    if (!(error instanceof RelayerError)) throw error;
    const problems = error.context.problems as readonly string[];
    const renamed = problems.map((problem) => problem.replace(/^chains\.0\.rpcUrls[.\d]*/, rpcOption));
    throw configError(renamed, error);
  }
}
