import type { Provider } from "ethers";
import { buildCompilations, type CompilationSource } from "../build/compilation";
import { buildArtifacts, type ArtifactSource } from "../contracts";
import { connectContracts } from "../deploymentFile/deployedContracts";
import type { Deployment } from "../deployment";
import type { LogHistory } from "../../runtime/chain/logs/logHistory";
import { logHistoryOf } from "../logHistory";
import { grantsOf } from "../roles/grants";
import { AdminTxReader } from "../roles/adminTxs";
import { finding, type Finding } from "../finding";
import type { DeploymentParameters } from "../parameters";
import { corePriceOf, floorWeightOf, type RegistryParameters } from "../parameters/validators";
import { verifyExternal } from "../deploymentFile/external";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";
import { verifyApplications } from "./verifyApplications";
import { verifyCode } from "./verifyCode";
import { verifyToken, verifyRevenue, verifyDelegation, verifyCosStaking } from "./verifyEconomy";
import { verifyGames } from "./verifyGames";
import { verifyLanes } from "./verifyLanes";
import { managerFindings, verifyCouncil, verifyFunctions, verifyMembers } from "./verifyRoles";
import { verifyLockboxes } from "./verifyLockboxes";
import { verifyLayer2 } from "./verifyLayer2";
import { verifyTokenPlan } from "./verifyTokenPlan";
import { verifyVaults } from "./verifyVaults";
import { readWiring } from "../wiring";

export interface VerifyOptions {
  readonly provider: Provider;
  readonly parameters: DeploymentParameters;
  readonly deploymentFile: DeploymentFile;
  readonly artifacts?: ArtifactSource;
  /** Loads the current build's code, with the compiler version and sources that produced it. */
  readonly compilations?: CompilationSource;
  /** The current Git commit, if this is a Git checkout. */
  readonly commit?: string;
  /** Reads the logs of `provider`. */
  readonly history?: LogHistory;
  /** Takes the older logs from the cache of `history`, instead of reading all of them from the endpoint. */
  readonly isCached?: boolean;
}

/**
 * Reads back everything that the deployment set, and compares it with the parameters and the current build. This covers
 * contract code, settings, lanes, and roles with their members and delays.
 */
export async function verifyState(options: VerifyOptions): Promise<readonly Finding[]> {
  const artifacts = options.artifacts ?? buildArtifacts();
  const { parameters, provider, deploymentFile, compilations = buildCompilations(), commit } = options;
  const deployment = { parameters, ...(await connectContracts(deploymentFile, provider, artifacts)) };
  const adminTxs = await AdminTxReader.over(deploymentFile, artifacts);
  const decided = adminTxs.expected();
  const history = options.history ?? logHistoryOf(provider);
  const granted = await grantsOf(deploymentFile, history, { isFresh: options.isCached !== true });
  const groups = await Promise.all([
    verifyCode({ provider, deploymentFile, parameters, artifacts, compilations, ...(commit && { commit }) }),
    verifyValues(deployment),
    readWiring(deploymentFile, provider, artifacts).then((wires) => wires.flatMap(({ findings }) => findings)),
    verifyToken(deployment),
    verifyTokenPlan(deployment, provider),
    verifyVaults(deployment.token, decided),
    verifyRevenue(deployment),
    verifyGames(deployment),
    verifyApplications(deployment, provider, artifacts),
    verifyLayer2(deployment, granted),
    verifyDelegation(deployment),
    verifyCosStaking(deployment),
    verifyFunctions(deployment, artifacts),
    managerFindings(deployment),
    verifyCouncil(deployment, provider),
    verifyMembers(deployment, granted),
    verifyLanes(deployment, decided),
    verifyLockboxes(deploymentFile, provider, artifacts),
  ]);
  groups.push(verifyExternal(deploymentFile, parameters.apps));
  const findings = groups.flat().map((each) => {
    const expected = decided.get(each.subject);
    return expected === undefined ? each : finding(each.subject, expected, each.found);
  });
  return adminTxs.attribute(findings, history);
}

async function verifyValues(deployment: Deployment): Promise<readonly Finding[]> {
  const { gateway, qscFactory, validatorRegistry, slashing, parameters, deploymentFile } = deployment;
  const manager = await deployment.accessManager.getAddress();
  const gatewayAddress = await gateway.getAddress();
  const findings = [
    finding("Gateway authority", manager, await gateway.authority()),
    finding("Gateway MIN_SIGNERS", parameters.minSigners, await gateway.MIN_SIGNERS()),
    finding("Gateway ROTATION_DELAY", parameters.rotationDelay, await gateway.ROTATION_DELAY()),
    finding("Gateway OVERLAP", parameters.overlap, await gateway.OVERLAP()),
    finding("QSCFactory authority", manager, await qscFactory.authority()),
    finding("QSCFactory GATEWAY", gatewayAddress, await qscFactory.GATEWAY()),
    finding("handed over", true, deploymentFile.handedOver),
  ];
  if (validatorRegistry === undefined || parameters.registry === undefined) return findings;
  const { renewAfter, votingSeconds, admissionBps } = parameters.registry;
  return [
    ...findings,
    ...(await verifyStakes(deployment, parameters.registry)),
    finding("ValidatorRegistry authority", manager, await validatorRegistry.authority()),
    finding("ValidatorRegistry GATEWAY", gatewayAddress, await validatorRegistry.GATEWAY()),
    finding("ValidatorRegistry NODES", deploymentFile.contracts.NodeStaking?.address, await validatorRegistry.NODES()),
    finding(
      "ValidatorRegistry DELEGATION",
      deploymentFile.contracts.Delegation?.address,
      await validatorRegistry.DELEGATION(),
    ),
    finding("ValidatorRegistry RENEW_AFTER", renewAfter, await validatorRegistry.RENEW_AFTER()),
    finding("ValidatorRegistry VOTING_SECONDS", votingSeconds, await validatorRegistry.VOTING_SECONDS()),
    finding("ValidatorRegistry ADMISSION_BPS", admissionBps, await validatorRegistry.ADMISSION_BPS()),
    finding("Slashing REGISTRY", await validatorRegistry.getAddress(), await slashing?.REGISTRY()),
  ];
}

/**
 * Compares `NodeStaking`, which holds the validators' collateral, and `Liveness`, which measures their uptime, with the
 * parameters.
 */
async function verifyStakes(deployment: Deployment, registry: RegistryParameters): Promise<readonly Finding[]> {
  const { nodeStaking, liveness, deploymentFile } = deployment;
  if (nodeStaking === undefined || liveness === undefined) return [];
  const { nodes, treasury, genesisOperators } = registry;
  const { COSToken, AccessManager, ValidatorRegistry } = deploymentFile.contracts;
  const kept = await Promise.all(genesisOperators.map((account) => nodeStaking.isGenesisOperator(account)));
  return [
    finding("NodeStaking authority", AccessManager?.address, await nodeStaking.authority()),
    finding("NodeStaking COS", COSToken?.address, await nodeStaking.COS()),
    finding("NodeStaking ECOSYSTEM", deploymentFile.contracts.EcosystemVault?.address, await nodeStaking.ECOSYSTEM()),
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
    finding("Liveness SCHEDULE", deploymentFile.contracts.ReleaseSchedule?.address, await liveness.SCHEDULE()),
    finding("Liveness SLOTS", registry.liveness.slots, await liveness.SLOTS()),
    finding("Liveness GRACE", registry.liveness.grace, await liveness.GRACE()),
  ];
}
