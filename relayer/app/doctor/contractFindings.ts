import { getAddress } from "ethers";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { ContractCheck } from "../../../runtime/chain/contractCheck";
import { taskCommand } from "../../../runtime/hints";
import { chainOf, type ChainConfig, type RelayerConfig } from "../../config/config";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { isoTime } from "../../../runtime/isoTime";
import { ChainAccess, noEpochYet, renewedBeforeSeconds } from "../chainAccess";
import { isVoted } from "./endpointFindings";
import { fail, find, wrongDeploymentHint, type Finding } from "./finding";
import { trustedBlockFinding } from "./trustedBlockFinding";

/**
 * Checks that a chain's contracts are deployed and that its signer set is not about to expire. For BSC, it also checks
 * the trusted block from which finality is verified.
 */
export function contractFindings(chain: ChainConfig, store: StoreLocation, signal: AbortSignal): Promise<Finding>[] {
  const keys = (["gateway", "registry", "liveness", "stateChannels"] as const).filter(
    (key) => chain[key] !== undefined,
  );
  return [
    ...keys.map((key) => codeFinding(chain, key, signal)),
    epochFinding(chain, signal),
    ...(isVoted(chain) ? [trustedBlockFinding(chain, store, signal)] : []),
  ];
}

/** Checks that the chain has code where the deployment file lists a contract. */
export function codeFinding(
  chain: ChainConfig,
  key: "gateway" | "registry" | "liveness" | "stateChannels",
  signal: AbortSignal,
): Promise<Finding> {
  const account = chain[key] as string;
  return find(chain.name, `has a ${key}`, wrongDeploymentHint(chain), async () => {
    const code = (await new ChainAccess(chain).request("eth_getCode", [account, "latest"], signal)) as string;
    return code.length > 2 ? `${getAddress(account)}` : fail(`no contract is deployed at ${getAddress(account)}`);
  });
}

/** Reports whether the contracts that a program uses on a chain have the code that this release serves. */
export function releaseFinding(
  { name }: ChainConfig,
  checking: ContractCheck | Promise<ContractCheck>,
): Promise<Finding> {
  const remedy = "Check the deployment file and the RPC endpoints, and run the release that the contracts belong to.";
  return find(name, "has contracts that this release can serve", remedy, async () => {
    const check = await checking;
    if (!check.isConfirmed) throw check.error;
    return "their code matches";
  });
}

function epochFinding(chain: ChainConfig, signal: AbortSignal): Promise<Finding> {
  const ifExpired =
    chain.registry === undefined
      ? `the RECOVERY role must restore it with ${taskCommand("qcp:restore")}`
      : `anyone can publish a new one with ${taskCommand("qcp:rotate")}`;
  const remedy = `Keep relayers running with send: true so that they renew the signer set. If it has already expired, ${ifExpired}.`;
  return find(chain.name, "has a signer set that is not about to expire", remedy, async () => {
    const access = new ChainAccess(chain);
    const { epoch, validUntil } = await access.currentEpoch(signal);
    if (epoch === 0n) fail(noEpochYet());
    const block = (await access.request("eth_getBlockByNumber", ["latest", false], signal)) as {
      readonly timestamp: string;
    };
    const seconds = validUntil - BigInt(block.timestamp);
    const end = `epoch ${epoch} ${seconds > 0n ? "ends" : "ended"} at ${isoTime(validUntil)}`;
    return seconds > renewedBeforeSeconds(chain.chainId) ? end : fail(end);
  });
}

/** Checks that the source gateway's lane to the target chain points to the configured target gateway. */
export function laneFinding(lane: LaneEnds, config: RelayerConfig, signal: AbortSignal): Promise<Finding> {
  const source = chainOf(config, lane.sourceChainId);
  const target = chainOf(config, lane.targetChainId);
  const remedy =
    `Use deployment files from the same network, or call addLane on ${source.name} to open a lane to ` +
    `${getAddress(target.gateway)}.`;
  return find(`${source.name} → ${target.name}`, "has a lane to the right gateway", remedy, async () => {
    const view = await new ChainAccess(source).lane(target.chainId, signal);
    if (view.remoteGateway.toLowerCase() !== target.gateway) {
      fail(`the lane points to ${view.remoteGateway}, but the configured gateway is ${getAddress(target.gateway)}`);
    }
    return `outSeq ${view.outSeq}, inSeq ${view.inSeq}${view.paused ? ", paused" : ""}`;
  });
}
