import { ZeroAddress, type Provider } from "ethers";
import { buildCompilations, type CompilationSource } from "../build/compilation";
import { buildArtifacts, interfaceOf, type ArtifactSource, type ContractName } from "../contracts";
import { connectContracts } from "../record/deployedContracts";
import type { Deployment } from "../deployment";
import { DecisionReader, RELEASE_APPROVAL, decidedMembers } from "../roles/decisions";
import { finding, withoutLogs, type Finding } from "../finding";
import { grantsOf } from "../roles/grants";
import { managerFindings } from "../roles/handovers";
import { expectedHolders } from "../roles/holders";
import type { DeploymentParameters } from "../parameters";
import { NO_FEES, feesInWords, limitsInWords } from "../parameters/lanes";
import { COS_SUPPLY, VESTING_GROUPS } from "../parameters/token";
import { corePriceOf, floorWeightOf, type RegistryParameters } from "../parameters/validators";
import { verifyExternal } from "../record/external";
import type { DeploymentRecord } from "../record/record";
import { ADMIN_ROLE, ROLES, roleName } from "../roles/roles";
import { verifyCode } from "./verifyCode";
import { verifyGames } from "./verifyGames";
import { verifyGovernors } from "./verifyGovernors";
import { verifyItemBridge } from "./verifyItemBridge";
import { verifyMining } from "./verifyMining";
import { verifyNames } from "./verifyNames";
import { verifyPolls } from "./verifyPolls";
import { verifyWorld } from "./verifyWorld";
import { verifyLockboxes } from "./verifyLockboxes";
import { verifyLayer2 } from "./verifyLayer2";
import { readWiring } from "../wiring";

export interface VerifyOptions {
  readonly provider: Provider;
  readonly parameters: DeploymentParameters;
  readonly record: DeploymentRecord;
  readonly artifacts?: ArtifactSource;
  /** This build's code, with the compiler and the sources that made it. */
  readonly compilations?: CompilationSource;
  /** Commit of this checkout, where it is one. */
  readonly commit?: string;
}

/** Later than any: in it holds what was decided last, whether it is in force already or not. */
const LATER_EPOCH = 2n ** 64n;

/** Re-reads everything that the deployment set, and compares it with parameters and build: code, parameters, roles with delays and members, lanes. */
export async function verifyState(options: VerifyOptions): Promise<readonly Finding[]> {
  const artifacts = options.artifacts ?? buildArtifacts();
  const { parameters, provider, record, compilations = buildCompilations(), commit } = options;
  const deployment = { parameters, ...(await connectContracts(record, provider, artifacts)) };
  const decisions = await DecisionReader.over(record, artifacts);
  const decided = decisions.expected();
  const groups = await Promise.all([
    verifyCode({ provider, record, parameters, artifacts, compilations, ...(commit && { commit }) }),
    verifyValues(deployment),
    readWiring(record, provider, artifacts).then((wires) => wires.flatMap(({ findings }) => findings)),
    verifyToken(deployment, decided),
    verifyRevenue(deployment),
    verifyGames(deployment),
    verifyItemBridge(deployment, provider, artifacts),
    verifyWorld(deployment),
    verifyNames(deployment),
    verifyMining(deployment),
    verifyGovernors(deployment),
    verifyPolls(deployment),
    verifyLayer2(deployment, provider),
    verifyDelegation(deployment),
    verifyPledges(deployment),
    verifyFunctions(deployment, artifacts),
    managerFindings(deployment),
    verifyMembers(deployment, provider),
    verifyLanes(deployment, decided),
    verifyLockboxes(record, provider, artifacts),
    verifyExternal(record, parameters.commerce),
  ]);
  const findings = groups.flat().map((each) => {
    const expected = decided.get(each.subject);
    return expected === undefined ? each : finding(each.subject, expected, each.found);
  });
  return decisions.attribute(findings, provider);
}

async function verifyValues(deployment: Deployment): Promise<readonly Finding[]> {
  const { gateway, qscFactory, distributions, validatorRegistry, slashing, parameters, record } = deployment;
  const manager = await deployment.accessManager.getAddress();
  const gatewayAddress = await gateway.getAddress();
  const findings = [
    finding("Gateway authority", manager, await gateway.authority()),
    finding("Gateway MIN_SIGNERS", parameters.minSigners, await gateway.MIN_SIGNERS()),
    finding("Gateway ROTATION_DELAY", parameters.rotationDelay, await gateway.ROTATION_DELAY()),
    finding("Gateway OVERLAP", parameters.overlap, await gateway.OVERLAP()),
    finding("QSCFactory authority", manager, await qscFactory.authority()),
    finding("QSCFactory GATEWAY", gatewayAddress, await qscFactory.GATEWAY()),
    ...(distributions ? [finding("Distributions FACTORY", qscFactory.target, await distributions.FACTORY())] : []),
    finding("handed over", true, record.handedOver),
  ];
  if (validatorRegistry === undefined || parameters.registry === undefined) return findings;
  const { renewAfter, votingSeconds, admissionBps } = parameters.registry;
  return [
    ...findings,
    ...(await verifyStakes(deployment, parameters.registry)),
    finding("ValidatorRegistry authority", manager, await validatorRegistry.authority()),
    finding("ValidatorRegistry GATEWAY", gatewayAddress, await validatorRegistry.GATEWAY()),
    finding("ValidatorRegistry NODES", record.contracts.NodeStaking?.address, await validatorRegistry.NODES()),
    finding("ValidatorRegistry DELEGATION", record.contracts.Delegation?.address, await validatorRegistry.DELEGATION()),
    finding("ValidatorRegistry RENEW_AFTER", renewAfter, await validatorRegistry.RENEW_AFTER()),
    finding("ValidatorRegistry VOTING_SECONDS", votingSeconds, await validatorRegistry.VOTING_SECONDS()),
    finding("ValidatorRegistry ADMISSION_BPS", admissionBps, await validatorRegistry.ADMISSION_BPS()),
    finding("Slashing REGISTRY", await validatorRegistry.getAddress(), await slashing?.REGISTRY()),
  ];
}

/** Compares the validators' deposits, and the contract that counts their attestations, with the parameters. */
async function verifyStakes(deployment: Deployment, registry: RegistryParameters): Promise<readonly Finding[]> {
  const { nodeStaking, liveness, record } = deployment;
  if (nodeStaking === undefined || liveness === undefined) return [];
  const { nodes, treasury, genesisOperators } = registry;
  const { COSToken, AccessManager, ValidatorRegistry } = record.contracts;
  const kept = await Promise.all(genesisOperators.map((account) => nodeStaking.isGenesisOperator(account)));
  return [
    finding("NodeStaking authority", AccessManager?.address, await nodeStaking.authority()),
    finding("NodeStaking COS", COSToken?.address, await nodeStaking.COS()),
    finding("NodeStaking ECOSYSTEM", record.contracts.EcosystemVault?.address, await nodeStaking.ECOSYSTEM()),
    finding("NodeStaking CELLULAR_PRICE", nodes.cellularPrice, await nodeStaking.CELLULAR_PRICE()),
    finding("NodeStaking CORE_PRICE", corePriceOf(nodes), await nodeStaking.CORE_PRICE()),
    finding("NodeStaking FLOOR_WEIGHT", floorWeightOf(nodes), await nodeStaking.FLOOR_WEIGHT()),
    finding("NodeStaking CELLULAR_CAP", nodes.cellularCap, await nodeStaking.CELLULAR_CAP()),
    finding("NodeStaking CORE_CAP", nodes.coreCap, await nodeStaking.CORE_CAP()),
    finding("NodeStaking CORE_OPENS_AT", nodes.coreOpensAt, await nodeStaking.CORE_OPENS_AT()),
    finding("NodeStaking IDLE_SECONDS", nodes.idleSeconds, await nodeStaking.IDLE_SECONDS()),
    finding("NodeStaking treasury", treasury, await nodeStaking.treasury()),
    ...genesisOperators.map((account, index) => finding(`genesis operator ${account}`, true, kept[index])),
    finding("Liveness REGISTRY", ValidatorRegistry?.address, await liveness.REGISTRY()),
    finding("Liveness SCHEDULE", record.contracts.ReleaseSchedule?.address, await liveness.SCHEDULE()),
    finding("Liveness SLOTS", registry.liveness.slots, await liveness.SLOTS()),
    finding("Liveness GRACE", registry.liveness.grace, await liveness.GRACE()),
  ];
}

async function verifyToken(
  { token, accessManager, parameters, record }: Deployment,
  decided: ReadonlyMap<string, string>,
): Promise<readonly Finding[]> {
  if (token === undefined || parameters.token === undefined) return [];
  const manager = await accessManager.getAddress();
  const findings = [
    finding("COSToken supply", COS_SUPPLY, await token.cos.totalSupply()),
    finding("EcosystemVault authority", manager, await token.ecosystemVault.authority()),
    finding("AirdropVault authority", manager, await token.airdropVault.authority()),
  ];
  for (const group of VESTING_GROUPS) {
    const { beneficiary, start, cliff, duration } = parameters.token.vesting[group];
    const wallet = token.vesting[group];
    findings.push(
      finding(`vesting of the ${group}: beneficiary`, beneficiary, await wallet.owner()),
      finding(`vesting of the ${group}: start`, start, await wallet.start()),
      finding(`vesting of the ${group}: cliff`, start + cliff, await wallet.cliff()),
      finding(`vesting of the ${group}: end`, start + duration, await wallet.end()),
    );
  }
  const { airdrop, releaseSchedule, cos } = token;
  const { budget, start } = parameters.token.release;
  const allowance = await cos.allowance(token.ecosystemVault, releaseSchedule);
  // What was approved anew falls with each release.
  const approved = BigInt(decided.get(RELEASE_APPROVAL) ?? 0);
  const open = decided.has(RELEASE_APPROVAL)
    ? allowance <= approved
      ? approved
      : allowance
    : allowance + (await releaseSchedule.released());
  findings.push(
    finding("MerkleAirdrop authority", manager, await airdrop.authority()),
    finding("MerkleAirdrop TOKEN", await cos.getAddress(), await airdrop.TOKEN()),
    finding("MerkleAirdrop VAULT", await token.airdropVault.getAddress(), await airdrop.VAULT()),
    finding("ReleaseSchedule authority", manager, await releaseSchedule.authority()),
    finding("ReleaseSchedule TOKEN", await cos.getAddress(), await releaseSchedule.TOKEN()),
    finding("ReleaseSchedule VAULT", await token.ecosystemVault.getAddress(), await releaseSchedule.VAULT()),
    finding("ReleaseSchedule BUDGET", budget, await releaseSchedule.BUDGET()),
    finding("ReleaseSchedule START", start, await releaseSchedule.START()),
    finding("ReleaseSchedule recipient", record.contracts.Delegation?.address, await releaseSchedule.recipient()),
    finding(RELEASE_APPROVAL, budget, open),
  );
  return findings;
}

async function verifyPledges(deployment: Deployment): Promise<readonly Finding[]> {
  const { cosStaking, accessManager, parameters, record } = deployment;
  if (cosStaking === undefined || parameters.pledges === undefined) return [];
  const { minimum, cooldownSeconds, termSeconds, maxYearlyBps } = parameters.pledges;
  const count = Number(await cosStaking.termCount());
  const terms = await Promise.all(Array.from({ length: count }, (_, index) => cosStaking.termOf(index)));
  return [
    finding("COSStaking authority", await accessManager.getAddress(), await cosStaking.authority()),
    finding("COSStaking COS", record.contracts.COSToken?.address, await cosStaking.COS()),
    finding("COSStaking ECOSYSTEM", record.contracts.EcosystemVault?.address, await cosStaking.ECOSYSTEM()),
    finding("COSStaking MINIMUM", minimum, await cosStaking.MINIMUM()),
    finding("COSStaking COOLDOWN_SECONDS", cooldownSeconds, await cosStaking.COOLDOWN_SECONDS()),
    finding("COSStaking MAX_YEARLY_BPS", maxYearlyBps, await cosStaking.MAX_YEARLY_BPS()),
    finding(
      "COSStaking terms",
      termSeconds,
      terms.map(([length]) => length),
    ),
  ];
}

async function verifyDelegation(deployment: Deployment): Promise<readonly Finding[]> {
  const { delegation, accessManager, parameters, record } = deployment;
  if (delegation === undefined || parameters.delegation === undefined) return [];
  const { treasury, community, epochSeconds, maxYearlyBps } = parameters.delegation;
  return [
    finding("Delegation authority", await accessManager.getAddress(), await delegation.authority()),
    finding("Delegation COS", record.contracts.COSToken?.address, await delegation.COS()),
    finding("Delegation VAULT", record.contracts.EcosystemVault?.address, await delegation.VAULT()),
    finding("Delegation EPOCH_SECONDS", epochSeconds, await delegation.EPOCH_SECONDS()),
    finding("Delegation MAX_YEARLY_BPS", maxYearlyBps, await delegation.MAX_YEARLY_BPS()),
    finding("Delegation treasury", treasury, await delegation.treasury()),
    finding("Delegation community", community, await delegation.community()),
  ];
}

async function verifyRevenue(deployment: Deployment): Promise<readonly Finding[]> {
  const { revenueSplitter: splitter, accessManager, parameters, record } = deployment;
  if (splitter === undefined || parameters.revenue === undefined) return [];
  const { treasury, nodeShareBps, tokens } = parameters.revenue;
  const { NodeStaking, COSStaking, COSToken } = record.contracts;
  const allowed = [ZeroAddress, COSToken?.address ?? ZeroAddress, ...tokens].map(async (token) =>
    finding(`RevenueSplitter takes ${token}`, true, await splitter.isTokenAllowed(token)),
  );
  return [
    finding("RevenueSplitter authority", await accessManager.getAddress(), await splitter.authority()),
    finding("RevenueSplitter NODE_POOL", NodeStaking?.address, await splitter.NODE_POOL()),
    finding("RevenueSplitter COS_POOL", COSStaking?.address, await splitter.COS_POOL()),
    finding("RevenueSplitter treasury", treasury, await splitter.treasury()),
    finding("RevenueSplitter node share", nodeShareBps, await splitter.nodeShareBps(LATER_EPOCH)),
    ...(await Promise.all(allowed)),
  ];
}

async function verifyFunctions(deployment: Deployment, artifacts: ArtifactSource): Promise<readonly Finding[]> {
  const { accessManager, record } = deployment;
  const findings: Finding[] = [];
  for (const role of ROLES) {
    for (const [name, functions] of Object.entries(role.functions) as [ContractName, readonly string[]][]) {
      const target = record.contracts[name]?.address;
      if (target === undefined) continue;
      const contract = interfaceOf((await artifacts(name)).abi);
      for (const wanted of functions) {
        const selector = contract.getFunction(wanted)?.selector ?? "0x00000000";
        const found = await accessManager.getTargetFunctionRole(target, selector);
        findings.push(finding(`${name}.${wanted} role`, role.name, roleName(found)));
      }
    }
    if (role.cancelledBy !== undefined) {
      const found = await accessManager.getRoleGuardian(role.id);
      findings.push(finding(`${role.name} cancelled by`, roleName(role.cancelledBy), roleName(found)));
    }
    if (role.id !== ADMIN_ROLE) {
      findings.push(finding(`${role.name} admin`, "ADMIN", roleName(await accessManager.getRoleAdmin(role.id))));
    }
  }
  for (const [name, contract] of Object.entries(record.contracts)) {
    if (name === "AccessManager") continue;
    findings.push(finding(`${name} closed`, false, await accessManager.isTargetClosed(contract.address)));
  }
  return findings;
}

async function verifyMembers(deployment: Deployment, provider: Provider): Promise<readonly Finding[]> {
  const { accessManager, parameters, record } = deployment;
  const seen = new Map<string, Finding>();
  const look = async (role: bigint, account: string, expected = NO_MEMBER): Promise<void> => {
    const subject = `${roleName(role)} of ${account}`;
    if (seen.has(subject)) return;
    seen.set(subject, finding(subject, expected, membership(await accessManager.getAccess(role, account))));
  };
  for (const role of ROLES) {
    for (const { account, delay } of expectedHolders(role, parameters, record.contracts)) {
      await look(role.id, account, `member, delay ${delay} s`);
    }
    await look(role.id, record.deployer);
  }
  for (const { role, account } of decidedMembers(record)) await look(role, account);
  const findings = [...seen.values()];

  const granted = await grantsOf(accessManager, record, provider);
  if (granted === undefined) return [...findings, withoutLogs("other members")];
  for (const [role, account] of granted) await look(role, account);
  const others = [...seen.values()].slice(findings.length).filter(({ verdict }) => verdict === "different");
  return [...findings, ...(others.length > 0 ? others : [finding("other members", "none", "none")])];
}

const NO_MEMBER = "no member";

/** Membership as decided last, whether it is in force already or not. */
function membership(access: {
  readonly since: bigint;
  readonly currentDelay: bigint;
  readonly pendingDelay: bigint;
  readonly effect: bigint;
}): string {
  if (access.since === 0n) return NO_MEMBER;
  return `member, delay ${access.effect === 0n ? access.currentDelay : access.pendingDelay} s`;
}

async function verifyLanes(
  { gateway, parameters, record }: Deployment,
  decided: ReadonlyMap<string, string>,
): Promise<readonly Finding[]> {
  const open = await gateway.laneChainIds();
  const findings: Finding[] = [];
  const known = new Map(record.lanes.map(({ chainId, gateway: remote }) => [BigInt(chainId), remote]));
  for (const lane of parameters.lanes) known.set(lane.chainId, lane.gateway);
  for (const [chainId, remote] of known) {
    if (!open.includes(chainId)) {
      findings.push(finding(`lane ${chainId}`, remote, "none"));
      continue;
    }
    const state = await gateway.laneState(chainId);
    findings.push(finding(`lane ${chainId}`, remote, state.remoteGateway));
    findings.push(finding(`lane ${chainId} paused`, false, state.paused));
    const lane = parameters.lanes.find((each) => each.chainId === chainId);
    const [fees, limits] = [`lane ${chainId} fees`, `lane ${chainId} limits`];
    if (lane !== undefined || decided.has(fees)) {
      findings.push(finding(fees, feesInWords(lane?.fees ?? NO_FEES), feesInWords(await gateway.laneFees(chainId))));
    }
    if (lane !== undefined || decided.has(limits)) {
      findings.push(finding(limits, lane && limitsInWords(lane.limits), limitsInWords(state)));
    }
  }
  for (const chainId of open) {
    if (!known.has(chainId)) {
      const { remoteGateway } = await gateway.laneState(chainId);
      findings.push(finding(`lane ${chainId}`, "none", remoteGateway));
    }
  }
  return findings;
}
