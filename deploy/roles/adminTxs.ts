import { Interface, getAddress, type Result, type TransactionReceipt } from "ethers";
import type { CouncilAccessManagerAbi } from "../../protocol/abi/councilAccessManager";
import type { EventFields, EventName } from "../../protocol/contractAbi";
import type { DeployedAbis } from "../../protocol/deployedAbis";
import type { LogHistory } from "../../runtime/chain/logs/logHistory";
import type { ChainLog } from "../../runtime/ports";
import type { LogFilter } from "../../sdk/chain/logs/logFilter";
import type { ExpectedStateByEvent } from "../application";
import { APPLICATIONS } from "../applications";
import { interfaceOf, type ArtifactSource, type ContractName } from "../contracts";
import type { Finding } from "../finding";
import { RECENT_SECONDS, firstBlockOf } from "../logHistory";
import { NO_FEES, formatLaneFees, formatLaneLimits } from "../parameters/lanes";
import {
  serializeArgs,
  type ContractDeployment,
  type AdminEvent,
  type AdminTx,
  type DeploymentFile,
} from "../deploymentFile/deploymentFile";
import { roleName } from "./roles";

/** The values that `verify:state` expects, keyed by the subject of the check. */
type Expected = Readonly<Record<string, unknown>>;
type Args = Readonly<Record<string, unknown>>;

/** The contracts of a deployment, by their addresses. */
type Contracts = ReadonlyMap<string, { readonly name: ContractName; readonly abi: Interface }>;
type ExpectedStateOf = (args: Args, contracts: Contracts) => Expected;

export const SECURITY_COUNCIL = "security council";

/** Returns the subject of the check of what `spender` can take from a vault. */
export function allowanceSubject(vault: ContractName, token: string, spender: string): string {
  return `${vault} allowance of ${spender} for ${token}`;
}

/** Values that `verify:state` expects after an event, by contract and event. */
const EXPECTED_STATE_BY_EVENT: ExpectedStateByEvent<Contracts> = {
  Gateway: {
    LaneAdded: ({ chainId, gateway }) => ({
      [`lane ${chainId}`]: gateway,
      [`lane ${chainId} paused`]: false,
      [`lane ${chainId} minimum gas`]: 0n,
      [`lane ${chainId} fees`]: formatLaneFees(NO_FEES),
    }),
    LimitsSet: ({ chainId, headerInterval, maxGas, maxBytes }) => ({
      [`lane ${chainId} limits`]: formatLaneLimits({ headerInterval, maxGas, maxBytes }),
    }),
    MinGasSet: ({ chainId, minGas }) => ({ [`lane ${chainId} minimum gas`]: minGas }),
    FeesSet: ({ chainId, base, perGas, perByte }) => ({
      [`lane ${chainId} fees`]: formatLaneFees({ base, perGas, perByte }),
    }),
    LanePauseSet: ({ chainId, paused }) => ({ [`lane ${chainId} paused`]: paused }),
  },
  NodeStaking: { NodeTreasurySet: ({ treasury }) => ({ "NodeStaking treasury": treasury }) },
  Delegation: {
    TreasurySet: ({ treasury }) => ({ "Delegation treasury": treasury }),
    CommunitySet: ({ community }) => ({ "Delegation community": community }),
  },
  RevenueSplitter: {
    TreasurySet: ({ treasury }) => ({ "RevenueSplitter treasury": treasury }),
    NodeShareSet: ({ bps }) => ({ "RevenueSplitter node share": bps }),
    TokenAllowed: ({ token, allowed }) => ({ [`RevenueSplitter takes ${token}`]: allowed }),
  },
  GameRegistry: {
    SharesSet: ({ developerBps, stakersBps, treasuryBps }) => ({
      "GameRegistry shares": [developerBps, stakersBps, treasuryBps],
    }),
  },
  Marketplace: { FeeSet: ({ bps }) => ({ "Marketplace fee": bps }) },
  Rollup: {
    SequencerSet: ({ sequencer, admitted }) => ({ [`sequencer ${sequencer}`]: admitted }),
    L1QueueGasPriceSet: ({ weiPerGas }) => ({ "Rollup entry price": weiPerGas }),
  },
  RollupVault: {
    DepositCapSet: ({ asset, cap }) => ({ [`RollupVault deposit cap of asset ${asset}`]: cap }),
    DepositsStoppedSet: ({ stopped }) => ({ "RollupVault deposits stopped": stopped }),
    PostingRepaymentSet: ({ receiver, shareBps }) => ({
      "RollupVault repays": receiver,
      "RollupVault share for posting": shareBps,
    }),
  },
  EcosystemVault: {
    VaultApproved: ({ token, spender, amount }) => ({
      [allowanceSubject("EcosystemVault", String(token), String(spender))]: amount,
    }),
  },
  AirdropVault: {
    VaultApproved: ({ token, spender, amount }) => ({
      [allowanceSubject("AirdropVault", String(token), String(spender))]: amount,
    }),
  },
  ReleaseSchedule: {
    RecipientSet: ({ recipient }) => ({ "ReleaseSchedule recipient": recipient }),
    PhaseSet: ({ phase, total }) => ({ [`ReleaseSchedule phase ${phase}`]: total }),
  },
  AccessManager: {
    RoleGranted: ({ roleId, account, delay }) => ({ [`${role(roleId)} of ${account}`]: `member, delay ${delay} s` }),
    RoleRevoked: ({ roleId, account }) => ({ [`${role(roleId)} of ${account}`]: "no member" }),
    RoleGuardianChanged: ({ roleId, guardian }) => ({ [`${role(roleId)} cancelled by`]: role(guardian) }),
    RoleAdminChanged: ({ roleId, admin }) => ({ [`${role(roleId)} admin`]: role(admin) }),
    TargetClosed: ({ target, closed }, contracts) => ({ [`${contracts.get(String(target))?.name} closed`]: closed }),
    TargetFunctionRoleUpdated: (args, contracts) => ({ [`${abilityOf(args, contracts)} role`]: role(args.roleId) }),
    CouncilAppointed: ({ council }) => ({ [SECURITY_COUNCIL]: council }),
    // This event changes no expected value. It identifies which scheduled call was executed.
    OperationExecuted: () => ({}),
  },
};

/**
 * `EXPECTED_STATE_BY_EVENT` merged with the applications' entries. It is loosely typed, so that it can be indexed with
 * names read from a deployment file or a log at run time.
 */
const EXPECTED_STATE = Object.assign(
  {},
  EXPECTED_STATE_BY_EVENT,
  ...APPLICATIONS.map((app) => app.expectedState),
) as Readonly<Partial<Record<ContractName, Readonly<Record<string, ExpectedStateOf>>>>>;

/** Formats an event's `target` and `selector` as a function name, such as `Gateway.addLane`. */
function abilityOf({ target, selector }: Args, contracts: Contracts): string {
  const contract = contracts.get(String(target));
  return `${contract?.name}.${contract?.abi.getFunction(String(selector))?.name}`;
}

function role(id: unknown): string {
  return roleName(BigInt(String(id)));
}

interface ContractLog {
  readonly address: string;
  readonly topics: readonly string[];
  readonly data: string;
}

/**
 * Reads admin transactions from the logs of a deployment's contracts. An admin transaction is a change that a role
 * member made after the handover.
 */
export class AdminTxReader {
  private constructor(
    private readonly deploymentFile: DeploymentFile,
    private readonly contracts: Contracts,
  ) {}

  static async over(deploymentFile: DeploymentFile, artifacts: ArtifactSource): Promise<AdminTxReader> {
    const contracts = Object.entries(deploymentFile.contracts) as [ContractName, ContractDeployment][];
    const entries = contracts.map(
      async ([name, { address }]) => [address, { name, abi: interfaceOf((await artifacts(name)).abi) }] as const,
    );
    return new AdminTxReader(deploymentFile, new Map(await Promise.all(entries)));
  }

  /** Extracts the admin transaction from a receipt. Returns undefined if the transaction emitted no admin events. */
  adminTxOf({ hash, blockNumber, logs }: TransactionReceipt): AdminTx | undefined {
    const events = logs.flatMap((log) => this.read(log) ?? []);
    return events.length === 0 ? undefined : { transaction: hash, block: blockNumber, events };
  }

  /**
   * Returns the values that the imported admin transactions have set, keyed by the subject of the `verify:state` check.
   */
  expected(): ReadonlyMap<string, string> {
    const events = (this.deploymentFile.adminTxs ?? []).flatMap((adminTx) => adminTx.events);
    return new Map(events.flatMap((event) => this.expectedOf(event)));
  }

  /**
   * Lists the functions that imported admin transactions assigned to a role, as pairs of a name such as
   * `Gateway.addLane` and a role ID.
   */
  functionRoles(): readonly (readonly [string, bigint])[] {
    return managerEvents(this.deploymentFile, "TargetFunctionRoleUpdated").map(
      (args) => [abilityOf(args, this.contracts), BigInt(String(args.roleId))] as const,
    );
  }

  /**
   * Adds to each mismatched finding the hash of the transaction that last changed its value, if that happened in the
   * last 30 days and the RPC endpoint serves the logs.
   */
  async attribute(findings: readonly Finding[], history: LogHistory): Promise<readonly Finding[]> {
    const different = findings.filter(({ verdict }) => verdict === "different");
    if (different.length === 0) return findings;
    const setBy = new Map<string, string>();
    const until = (logs: readonly ChainLog[]): boolean => {
      for (const log of [...logs].reverse()) {
        const event = this.read(log);
        for (const [subject] of event === undefined ? [] : this.expectedOf(event)) {
          if (!setBy.has(subject)) setBy.set(subject, log.transactionHash);
        }
      }
      return different.every(({ subject }) => setBy.has(subject));
    };
    const from = await history.blockBefore(RECENT_SECONDS, firstBlockOf(this.deploymentFile, "AccessManager"));
    await history.search(this.filter(), { from, until });
    return findings.map((each) => {
      const transaction = each.verdict === "different" ? setBy.get(each.subject) : undefined;
      return transaction === undefined ? each : { ...each, transaction };
    });
  }

  private filter(): LogFilter {
    const deciding = [...this.contracts].filter(([, { name }]) => EXPECTED_STATE[name] !== undefined);
    const address = deciding.map(([each]) => each);
    const topics = [
      deciding.flatMap(([, { name, abi }]) =>
        Object.keys(EXPECTED_STATE[name] ?? {}).map((event) => abi.getEvent(event)?.topicHash ?? ""),
      ),
    ];
    return { address, topics };
  }

  private read({ address, topics, data }: ContractLog): AdminEvent | undefined {
    const contract = this.contracts.get(getAddress(address));
    const parsed = contract?.abi.parseLog({ topics, data });
    if (contract === undefined || parsed == null || EXPECTED_STATE[contract.name]?.[parsed.name] === undefined) {
      return undefined;
    }
    return { contract: contract.name, event: parsed.name, args: namedArgs(parsed.args) };
  }

  private expectedOf({ contract, event, args }: AdminEvent): readonly (readonly [string, string])[] {
    const expected = EXPECTED_STATE[contract]?.[event]?.(args, this.contracts) ?? {};
    return Object.entries(expected).map(([subject, value]) => [subject, String(value)] as const);
  }
}

/**
 * Returns a copy of the deployment file with the admin transaction inserted in block order, and with any lanes that it
 * opened.
 */
export function withAdminTx(deploymentFile: DeploymentFile, adminTx: AdminTx): DeploymentFile {
  const others = (deploymentFile.adminTxs ?? []).filter(({ transaction }) => transaction !== adminTx.transaction);
  const adminTxs = [...others, adminTx].sort((one, other) => one.block - other.block);
  const opened = adminTx.events
    .filter((event) => isAdminEvent(event, "Gateway", "LaneAdded"))
    .map(({ args }) => ({ chainId: String(args.chainId), gateway: String(args.gateway) }))
    .filter(({ chainId }) => !deploymentFile.lanes.some((lane) => lane.chainId === chainId));
  return { ...deploymentFile, lanes: [...deploymentFile.lanes, ...opened], adminTxs };
}

function namedArgs(args: Result): Args {
  const [named] = serializeArgs([args.toObject()]);
  return named as Args;
}

/**
 * Lists the role grants and revocations of the imported admin transactions, in order. `delay` is undefined for a
 * revocation.
 */
export function memberChanges(
  deploymentFile: DeploymentFile,
): readonly { readonly role: bigint; readonly account: string; readonly delay: bigint | undefined }[] {
  return managerEvents(deploymentFile, "RoleGranted", "RoleRevoked").map(({ roleId, account, delay }) => ({
    role: BigInt(String(roleId)),
    account: String(account),
    delay: delay === undefined ? undefined : BigInt(String(delay)),
  }));
}

/**
 * Lists the changes that imported admin transactions made to the guardian or admin of a role, as pairs of the role and
 * its new guardian or admin role.
 */
export function roleHierarchyChanges(
  deploymentFile: DeploymentFile,
  kind: "guardian" | "admin",
): readonly (readonly [bigint, bigint])[] {
  const events = managerEvents(deploymentFile, kind === "guardian" ? "RoleGuardianChanged" : "RoleAdminChanged");
  return events.map((args) => [BigInt(String(args.roleId)), BigInt(String(args[kind]))] as const);
}

/** Returns the arguments of the `AccessManager` events with the given names, from the imported admin transactions. */
function managerEvents<Event extends EventName<CouncilAccessManagerAbi>>(
  { adminTxs = [] }: DeploymentFile,
  ...names: readonly Event[]
) {
  return adminTxs
    .flatMap(({ events }) => events)
    .filter((event) => isAdminEvent(event, "AccessManager", ...names))
    .map(({ args }) => args);
}

/** The fields that any of these events has. */
type AnyField<Name extends ContractName, Event> = Event extends unknown
  ? keyof EventFields<DeployedAbis[Name], Event>
  : never;

function isAdminEvent<Name extends ContractName, Event extends EventName<DeployedAbis[Name]>>(
  decided: Pick<AdminEvent, "contract" | "event">,
  contract: Name,
  ...events: readonly Event[]
): decided is { contract: Name; event: Event; args: Readonly<Partial<Record<AnyField<Name, Event>, unknown>>> } {
  return decided.contract === contract && events.some((event) => event === decided.event);
}

/**
 * Returns the hash of the imported admin transaction that executed a scheduled call, if there is one. The nonce is
 * needed because the same operation gets a new nonce each time it is scheduled.
 */
export function importedExecution(
  { adminTxs = [] }: DeploymentFile,
  operation: string,
  nonce: bigint,
): string | undefined {
  const isExecution = ({ args }: AdminEvent): boolean =>
    args.operationId === operation && args.nonce === nonce.toString();
  return adminTxs.find(({ events }) => events.some(isExecution))?.transaction;
}
