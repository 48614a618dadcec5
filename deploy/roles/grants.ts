import { COUNCIL_ACCESS_MANAGER } from "../../protocol/abi/councilAccessManager";
import { ROLLUP } from "../../protocol/abi/rollup";
import type { LogHistory } from "../../runtime/chain/logs/logHistory";
import type { ChainLog } from "../../runtime/ports";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";
import { firstBlockOf } from "../logHistory";
import { ADMIN_ROLE } from "./roles";

type Grant = readonly [role: bigint, account: string];

/** Every account that was ever given a right. Some may have lost it since, so read each one's state. */
export interface Grants {
  readonly grants: readonly Grant[];
  /** The accounts that were ever admitted or removed as sequencers. */
  readonly sequencers: readonly string[];
  /** The logs that these were taken from, oldest first. */
  readonly logs: readonly ChainLog[];
  /** False if older logs were not read or are not served. */
  readonly isComplete: boolean;
}

export interface GrantOptions {
  /** Called with the grants of each page of logs, newest page first. Returning true ends the search. */
  readonly until?: (grants: readonly Grant[]) => Promise<boolean>;
  /** Reads all logs from the endpoint, even if an earlier scan is cached. */
  readonly isFresh?: boolean;
}

const GRANTED = COUNCIL_ACCESS_MANAGER.getEvent("RoleGranted").topicHash;
const SEQUENCER_SET = ROLLUP.getEvent("SequencerSet").topicHash;
const VAULT_SET = ROLLUP.getEvent("VaultSet").topicHash;

const withTopic = (logs: readonly ChainLog[], topic: string): readonly ChainLog[] =>
  logs.filter(({ topics }) => topics[0] === topic);

function grantsIn(logs: readonly ChainLog[]): readonly Grant[] {
  const grants = withTopic(logs, GRANTED).map((log): Grant => {
    const { roleId, account } = COUNCIL_ACCESS_MANAGER.decodeEventLog("RoleGranted", log);
    return [roleId, account];
  });
  return [...new Map(grants.map((grant) => [grant.join(), grant])).values()];
}

/**
 * Finds the role members and the sequencers in one scan. The contracts cannot list them, and their rights never expire,
 * so this needs all logs since the deployment.
 */
export async function grantsOf(
  deploymentFile: DeploymentFile,
  history: LogHistory,
  { until, isFresh }: GrantOptions = {},
): Promise<Grants> {
  const { AccessManager, Rollup } = deploymentFile.contracts;
  const address = [AccessManager, Rollup].flatMap((contract) => contract?.address ?? []);
  const events = Rollup === undefined ? [GRANTED] : [GRANTED, SEQUENCER_SET, VAULT_SET];
  // Every deployment makes its deployer admin, and sets the rollup's vault. If one is missing, other logs may be too.
  const needsVault = Rollup !== undefined && deploymentFile.handedOver;
  const hasFirstLogs = (logs: readonly ChainLog[]): boolean =>
    grantsIn(logs).some(([role, account]) => role === ADMIN_ROLE && account === deploymentFile.deployer) &&
    (!needsVault || withTopic(logs, VAULT_SET).length > 0);
  const { logs, failure } = await history.scan(
    { address, topics: [events] },
    {
      from: firstBlockOf(deploymentFile, "AccessManager"),
      until: (page) => until?.(grantsIn(page)) ?? false,
      isComplete: hasFirstLogs,
      isFresh,
    },
  );
  const sequencers = withTopic(logs, SEQUENCER_SET).map((log) => ROLLUP.decodeEventLog("SequencerSet", log).sequencer);
  const isComplete = failure === undefined && hasFirstLogs(logs);
  return { grants: grantsIn(logs), sequencers: [...new Set(sequencers)], logs, isComplete };
}
