import type { CoreParameters } from "./coreParameters";
import { EnvironmentReader, type Environment } from "./environment";
import type { Report } from "./problems";
import { corePriceOf } from "./validators";

/**
 * Wraps `report` so that a setting that took its default from another one does not repeat that one's problem. For
 * example, a wrong `MULTISIG` is not also reported as a wrong `TREASURY`, unless `settings` sets both.
 */
export function withoutInherited(report: Report, parameters: CoreParameters, settings: Environment = {}): Report {
  const read = new EnvironmentReader(settings);
  const sources = sourcesOf(parameters);
  return (key, message, dependsOn = []) => {
    const source = read.optional(key) === undefined ? sources[key] : undefined;
    report(key, message, source === undefined ? dependsOn : [...dependsOn, source]);
  };
}

/** Maps each setting whose value equals its default to the setting from which that default comes. */
function sourcesOf({
  multisig,
  registry,
  delegation,
  token,
  rollup,
}: CoreParameters): Readonly<Record<string, string>> {
  const sources: Record<string, string> = {};
  if (registry?.treasury === multisig) sources.TREASURY = "MULTISIG";
  if (delegation?.community === multisig) sources.COMMUNITY = "MULTISIG";
  if (rollup?.repaid === multisig) sources.POSTING_RECEIVER = "MULTISIG";
  if (rollup?.repaid === rollup?.sequencer) sources.POSTING_RECEIVER = "SEQUENCER";
  if (token?.release.start === token?.vesting.contributors.start) sources.RELEASE_START = "COS_START";
  if (registry !== undefined && rollup?.bond === corePriceOf(registry.nodes)) sources.SEQUENCER_BOND = "CELLULAR_PRICE";
  return sources;
}
