import type { Provider } from "ethers";
import type { Deployment } from "../deployment";
import type { TokenContracts } from "../deploymentFile/deployedContracts";
import { finding, shown, type Finding } from "../finding";
import { RESERVES, STREAMS, type TokenParameters } from "../parameters/token";
import { poolsOf, vaultOf } from "../tokenPlan";

const PHASES = 7;

/** Checks that the validator rewards, the vaults' reserves and both staking reward streams are funded as planned. */
export async function verifyTokenPlan(deployment: Deployment, provider: Provider): Promise<readonly Finding[]> {
  const { token, parameters } = deployment;
  if (token === undefined || parameters.token === undefined) return [];
  return [
    ...(await verifyRelease(token, parameters.token)),
    ...(await verifyReserves(token, parameters.token)),
    ...(await verifyStreams(deployment, parameters.token, provider)),
  ];
}

async function verifyRelease({ cos, releaseSchedule }: TokenContracts, { release }: TokenParameters) {
  const received = (await cos.balanceOf(releaseSchedule)) + (await releaseSchedule.released());
  const findings = [atLeast("ReleaseSchedule funding", release.budget, received)];
  let left = release.budget;
  for (let phase = 0; phase < PHASES; phase++) {
    const planned = phase === PHASES - 1 ? left : release.budget >> BigInt(phase + 1);
    left -= planned;
    findings.push(finding(`ReleaseSchedule phase ${phase}`, planned, (await releaseSchedule.phaseOf(phase)).total));
  }
  return findings;
}

async function verifyReserves(token: TokenContracts, { reserves }: TokenParameters) {
  const findings: Finding[] = [];
  for (const name of RESERVES) {
    const { vesting, start, duration } = reserves[name];
    const wallet = token.reserves[name];
    const subject = `vesting of the ${name} reserve`;
    const received = (await token.cos.balanceOf(wallet)) + (await wallet["released(address)"](token.cos));
    findings.push(
      finding(`${subject}: beneficiary`, vaultOf(token, name).target, await wallet.owner()),
      finding(`${subject}: start`, start, await wallet.start()),
      finding(`${subject}: end`, start + duration, await wallet.end()),
      atLeast(`${subject}: funding`, vesting, received),
    );
  }
  return findings;
}

/** A stream started after its pool was created, which gives a lower bound for its rate until its planned end. */
async function verifyStreams(deployment: Deployment, { streams }: TokenParameters, provider: Provider) {
  const timeOf = async (block: number | "latest") => BigInt((await provider.getBlock(block))?.timestamp ?? 0);
  const findings: Finding[] = [];
  for (const name of STREAMS.filter((each) => streams[each].amount > 0n)) {
    const { amount, start, duration } = streams[name];
    const pool = poolsOf(deployment)[name];
    const end = start + duration;
    const contract = name === "nodes" ? "NodeStaking" : "COSStaking";
    findings.push(atLeast(`${contract} reward end`, end, await pool.emissionEnd()));
    if ((await timeOf("latest")) >= end) continue;
    const createdAt = await timeOf(deployment.deploymentFile.contracts[contract]?.block ?? 0);
    findings.push(atLeast(`${contract} reward rate`, amount / (end - createdAt), await pool.rewardRate()));
  }
  return findings;
}

/** Anyone can add COS to these contracts, and the treasurer can extend a stream, so a higher value is no difference. */
function atLeast(subject: string, min: bigint, found: bigint): Finding {
  return found >= min ? shown(subject, `${found}`) : finding(subject, `at least ${min}`, found);
}
