import { types } from "hardhat/config";
import type { ConfigurableTaskDefinition } from "hardhat/types";
import { EnvironmentReader } from "../../deploy/parameters/environment";
import { Explorer } from "../../deploy/publish/explorer";
import { publishSources, type PublishedSource, type SourceSubject } from "../../deploy/publish/publishSources";
import { explorerUrlOf } from "../../protocol/chains";
import { MINUTE_MS } from "../../protocol/durations";
import { TaskError } from "../taskError";
import { withExplainedErrors, type Session } from "../session";
import { withCommonParams, type BuildArgs } from "../taskParams";
import { compilationsOf } from "../artifacts";
import { oneLine } from "../../sdk/printable";
import { cleanText } from "../../protocol/input/text";
import { currentDryRun } from "../dryRun/dryRun";

export interface PublishArgs extends BuildArgs {
  readonly minutes: number;
  readonly rate: number;
}

export const DEFAULT_PUBLISH_ARGS: PublishArgs = { minutes: 5, rate: 2.5 };

const POLL_MS = 3_000;

export function withPublishParams(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return withCommonParams(definition, "sources")
    .addFlag("noCompile", "Skip compilation and use the existing artifacts")
    .addOptionalParam(
      "minutes",
      "How long to wait for the explorer's verification results, in minutes",
      DEFAULT_PUBLISH_ARGS.minutes,
      types.float,
    )
    .addOptionalParam(
      "rate",
      "Maximum number of explorer API calls per second. A free API key allows three",
      DEFAULT_PUBLISH_ARGS.rate,
      types.float,
    );
}

/** Publishes the sources and prints the result for each contract. Throws if any is not verified. */
export async function publish(
  session: Session,
  { minutes, rate }: PublishArgs,
  subjects: () => Promise<readonly SourceSubject[]>,
): Promise<readonly PublishedSource[]> {
  const { hre, chainId, provider, say } = session;
  if (!session.live) {
    throw new TaskError(`Cannot verify contracts on the local chain ${chainId} because it has no block explorer.`);
  }
  const dryRun = currentDryRun();
  if (dryRun !== undefined) {
    for (const { name, address } of await withExplainedErrors(session, subjects)) {
      dryRun.addAction(`submit the source of ${name} at ${address} to the block explorer, unless it is verified`);
    }
    return dryRun.stop();
  }
  const read = new EnvironmentReader(process.env);
  const published = await withExplainedErrors(session, async () => {
    const apiKey = cleanText(
      read.required("ETHERSCAN_API_KEY", "an etherscan.io API key, which works for all of its chains"),
    );
    const url = read.parsed("ETHERSCAN_API_URL", cleanText);
    const publishing = publishSources({
      provider,
      subjects: await subjects(),
      compilations: compilationsOf(hre),
      explorer: new Explorer({ chainId, apiKey, pauseMs: 1_000 / rate, ...(url === undefined ? {} : { url }) }),
      rounds: Math.ceil((minutes * MINUTE_MS) / POLL_MS),
      pollMs: POLL_MS,
      observe: (name, what) => say(`  ${name}: ${what}`),
    });
    return session.waitFor("the block explorer to verify the source code", publishing);
  });

  const width = Math.max(...published.map(({ name }) => name.length));
  const page = explorerUrlOf(chainId);
  for (const { name, address, outcome, reason } of published) {
    const where = page === undefined ? address : `${page}/address/${address}#code`;
    say(`${outcome.padEnd(16)} ${name.padEnd(width)} ${where}${reason === undefined ? "" : `  ${oneLine(reason)}`}`);
  }
  await session.said();
  const failed = published.filter(({ outcome }) => outcome === "failed");
  if (failed.length > 0) {
    const list = failed.map(({ name, reason }) => `${name}: ${reason}`);
    throw new TaskError(`${failed.length} of ${published.length} contracts are not verified:\n${list.join("\n")}`);
  }
  say(published.length === 1 ? "1 contract is verified" : `${published.length} contracts are verified`);
  await session.said();
  return published;
}
