import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";
import { formatLaneFees, NO_FEES, formatLaneLimits } from "../parameters/lanes";

/** Compares the gateway's lanes with those in the parameters and the deployment file. */
export async function verifyLanes(
  { gateway, parameters, deploymentFile }: Deployment,
  decided: ReadonlyMap<string, string>,
): Promise<readonly Finding[]> {
  const open = await gateway.laneChainIds();
  const findings: Finding[] = [];
  const known = new Map(deploymentFile.lanes.map(({ chainId, gateway: remote }) => [BigInt(chainId), remote]));
  for (const lane of parameters.lanes) known.set(lane.chainId, lane.gateway);
  for (const [chainId, remote] of known) {
    if (!open.includes(chainId)) {
      findings.push(finding(`lane ${chainId}`, remote, "none"));
      continue;
    }
    const state = await gateway.laneState(chainId);
    findings.push(finding(`lane ${chainId}`, remote, state.remoteGateway));
    findings.push(finding(`lane ${chainId} paused`, false, state.paused));
    findings.push(finding(`lane ${chainId} minimum gas`, 0n, state.minGas));
    const lane = parameters.lanes.find((each) => each.chainId === chainId);
    const fees = `lane ${chainId} fees`;
    const limits = `lane ${chainId} limits`;
    if (lane !== undefined || decided.has(fees)) {
      findings.push(
        finding(fees, formatLaneFees(lane?.fees ?? NO_FEES), formatLaneFees(await gateway.laneFees(chainId))),
      );
    }
    if (lane !== undefined || decided.has(limits)) {
      findings.push(finding(limits, lane && formatLaneLimits(lane.limits), formatLaneLimits(state)));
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
