import type { ChainConfig, RelayerConfig } from "../../config/config";
import { inspectStore } from "../../store/inspectStore";
import { ChainAccess } from "../chainAccess";
import { contractFindings, laneFinding, releaseFinding } from "./contractFindings";
import { connectionFindings, relayerDemands } from "./connectionFindings";
import { databaseFindings, databaseUrlsOf } from "./databaseFindings";
import { diskSpaceFindings } from "./diskSpaceFindings";
import { clockFindings, endpointFindings, withChains, type ChainUser } from "./endpointFindings";
import { fail, find, type Finding } from "./finding";
import { keyFindings, knownAddress } from "./keyFindings";
import { peersFinding } from "./peersFinding";
import { registrationFindings } from "./registrationFindings";
import { layer2Findings } from "./layer2Findings";
import { endpointTrust } from "../endpointTrust";
import { RESTORE_RESERVE, quorumProblem, quorumReserve } from "../quorumReserve";
import type { KeyOptions } from "../../../runtime/config/keystore";
import { httpRequest } from "../../../runtime/http/httpRequest";
import { requireOk, type PeerSettings } from "../../role/peerRequest";
import { checkContracts } from "../../../runtime/chain/contractCheck";
import { checkData } from "../../../runtime/backup/checkData";
import { relayerData } from "../relayerData";
import { usedContracts } from "../usedContracts";
import { print } from "../../../sdk/terminal";
import { oneLine } from "../../../sdk/printable";
import { ownerKeyFindings } from "./ownerKeyFindings";
import { signerNetworkFindings } from "./signerNetworkFindings";

/**
 * Reports which RPC providers the relayer trusts for a chain's state. This finding is informational and never fails.
 */
function trustFindings(chain: ChainConfig): readonly Finding[] {
  const detail = endpointTrust(chain);
  return detail === undefined ? [] : [{ subject: chain.name, check: "relies on", ok: true, detail }];
}

function storeFinding(config: RelayerConfig): Promise<Finding> {
  const { store } = config;
  const where = "sqlite" in store ? store.sqlite : "PostgreSQL";
  const remedy =
    "Check the `store` setting. If another release wrote the database, run that release. If the database is " +
    "damaged, restore a backup.";
  return find("store", "can be written and has a compatible schema", remedy, async () => {
    const description = await inspectStore(store);
    await checkData(relayerData(config));
    return `${where}, ${description}`;
  });
}

function publicUrlFinding(publicUrl: string, signal: AbortSignal): Promise<Finding> {
  const remedy = "Start the relayer, and make sure that api.publicUrl is reachable from the internet.";
  return find("api", "is reachable at its public URL", remedy, async () => {
    await requireOk(httpRequest, publicUrl, "health", signal);
    return publicUrl;
  });
}

/**
 * Checks that the validators would still reach a quorum if one more signer went offline.
 * @param own The address of this validator's signing key, which is counted as ready without being queried.
 */
export function reserveFinding(
  config: PeerSettings,
  home: ChainAccess,
  registry: string,
  own: string,
  signal: AbortSignal,
): Promise<Finding> {
  return find("quorum", "has a spare signer", RESTORE_RESERVE, async () => {
    const quorum = await quorumReserve(config, home, registry, own === "" ? [] : [own], signal);
    const problem = quorumProblem(quorum);
    return problem === undefined ? quorum.summary : fail(problem);
  });
}

/**
 * Checks this validator's registration, the health of the quorum and the reachability of its peers. A deliverer without
 * a signing role needs only the peers, and for other processes without one there are no findings.
 */
async function operatorFindings(config: RelayerConfig, signal: AbortSignal): Promise<readonly Finding[]> {
  const { signer, roles, chains, api } = config;
  const own = signer === undefined ? undefined : await knownAddress(signer);
  const access = new Map(chains.map((chain) => [chain.chainId, new ChainAccess(chain)]));
  if (!roles.attestor && !roles.certifier) {
    return roles.deliverer && config.lanes.length > 0 ? [await peersFinding(config, access, [], signal)] : [];
  }
  if (own === undefined) return [];
  const nextSigner = config.nextSigner && (await knownAddress(config.nextSigner));
  const ownKeys = nextSigner === undefined ? [own] : [own, nextSigner];
  const home = chains.find(({ registry }) => registry !== undefined);
  const registered =
    home?.registry === undefined
      ? []
      : [
          ...registrationFindings(
            new ChainAccess(home),
            home.registry,
            { signer: own, nextSigner, publicUrl: api.publicUrl },
            signal,
          ),
          reserveFinding(config, new ChainAccess(home), home.registry, own, signal),
        ];
  return Promise.all([...registered, ...(roles.attestor ? [peersFinding(config, access, ownKeys, signal)] : [])]);
}

/** Checks everything that a relayer with this configuration depends on. */
export async function diagnose(
  configured: RelayerConfig,
  keys: KeyOptions,
  signal: AbortSignal,
  user: ChainUser = "relayer",
): Promise<readonly Finding[]> {
  // A keystore that omits its address may need a typed password, and the checks below run at the same time.
  for (const key of [configured.signer, configured.nextSigner, configured.sender]) {
    if (key !== undefined) await knownAddress(key, keys.prompt);
  }
  const probed = await Promise.all(configured.chains.map((chain) => endpointFindings(chain, user, signal)));
  // Skip further checks of RPC endpoints that fail the chain ID check, because their results would be misleading.
  const reachable = probed.map((each) => each.reachable);
  const config = withChains(configured, reachable);
  const clocks = config.chains.flatMap((chain) => clockFindings(chain, signal));
  const contracts = config.chains.flatMap((chain) => contractFindings(chain, config.store, signal));
  // A site checks all its contracts at once.
  const checked = user === "relayer" ? config.chains : [];
  const releases = checked.map((chain) =>
    releaseFinding(chain, checkContracts(chain, usedContracts(config, chain), signal)),
  );
  const lanes = config.lanes.map((lane) => laneFinding(lane, config, signal));
  const remote = await Promise.all([...clocks, ...contracts, ...releases, ...lanes, ...layer2Findings(config, signal)]);
  const { publicUrl } = config.api;
  return [
    ...probed.flatMap(({ findings }) => findings),
    ...configured.chains.flatMap(trustFindings),
    ...remote,
    ...(await keyFindings(config, keys, signal)),
    ...(await signerNetworkFindings(configured)),
    ...(await ownerKeyFindings(configured, signal)),
    ...(await operatorFindings(config, signal)),
    await storeFinding(config),
    ...(await databaseFindings(databaseUrlsOf(config))),
    // A site counts the connections of all its services at once.
    ...(user === "relayer" ? await connectionFindings(relayerDemands(config)) : []),
    ...(await Promise.all(diskSpaceFindings(config))),
    ...(publicUrl === undefined ? [] : [await publicUrlFinding(publicUrl, signal)]),
  ];
}

export interface FindingsReport {
  /** False if any check failed. */
  readonly ok: boolean;
  readonly verdict: string;
  readonly findings: readonly Finding[];
  readonly warnings: readonly string[];
}

/**
 * Prints the findings followed by a summary line, and returns what it has printed.
 * @param warnings Lines that start with `! `.
 */
export function reportFindings(findings: readonly Finding[], warnings: readonly string[] = []): FindingsReport {
  const wrong = findings.filter(({ ok }) => !ok).length;
  const verdict = wrong === 0 ? "all is well" : `${wrong} of ${findings.length} checks failed`;
  print([renderFindings(findings), ...warnings, verdict].join("\n"));
  return { ok: wrong === 0, verdict, findings, warnings: warnings.map((line) => line.replace(/^! /, "")) };
}

/** Formats findings as a table for the terminal. */
export function renderFindings(findings: readonly Finding[]): string {
  const width = Math.max(...findings.map(({ subject }) => subject.length));
  return findings
    .map(({ ok, isWarning, subject, check, detail, remedy }) => {
      const passed = isWarning === true ? "!" : "✓";
      const line = oneLine(
        `${ok ? passed : "✗"} ${subject.padEnd(width)}  ${check}: ${detail.replace(/\s*\n\s*/g, " ")}`,
      );
      const indent = `\n  ${" ".repeat(width)}  `;
      return remedy === undefined ? line : `${line}${indent}→ ${remedy.replaceAll("\n", `${indent}  `)}`;
    })
    .join("\n");
}
