import type { ContractTypes } from "../contracts";
import type { Deployment } from "../deployment";
import { finding, withoutLogs, type Finding } from "../finding";
import type { Grants } from "../roles/grants";
import type { WorkRates } from "../../protocol/layer2/batches/batchRateLimiter";

/** Compares the constructor arguments and settings of the layer 2 contracts with the deployment parameters. */
export async function verifyLayer2(
  { rollup: contracts, accessManager, parameters, deploymentFile }: Deployment,
  granted: Grants,
): Promise<readonly Finding[]> {
  if (contracts === undefined || parameters.rollup === undefined) return [];
  const { rollup, vault, verifier, certificateSlashing } = contracts;
  const { bond, challengeSeconds, openSeconds, l1QueueGasPrice, sequencer, repaid, repaymentBps } = parameters.rollup;
  const { Gateway, RollupVerifier, CalldataSegments, BlobSegments, Rollup, RollupVault } = deploymentFile.contracts;
  const { COSToken, GameAssets, GameRevenue, Marketplace, SessionExecutor, ValidatorRegistry } =
    deploymentFile.contracts;
  const manager = await accessManager.getAddress();
  const [receiver, shareBps] = await vault.postingRepayment();
  const rates = await rollup.workRates();
  return [
    finding("Rollup authority", manager, await rollup.authority()),
    finding("Rollup GATEWAY", Gateway?.address, await rollup.GATEWAY()),
    finding("Rollup VERIFIER", RollupVerifier?.address, await rollup.VERIFIER()),
    finding("RollupVerifier SESSIONS", SessionExecutor?.address, await verifier.SESSIONS()),
    finding("Rollup CALLDATA_SEGMENTS", CalldataSegments?.address, await rollup.CALLDATA_SEGMENTS()),
    finding("Rollup BLOB_SEGMENTS", BlobSegments?.address, await rollup.BLOB_SEGMENTS()),
    finding("Rollup BOND", bond, await rollup.BOND()),
    finding("Rollup CHALLENGE_SECONDS", challengeSeconds, await rollup.CHALLENGE_SECONDS()),
    finding("Rollup OPEN_SECONDS", openSeconds, await rollup.OPEN_SECONDS()),
    ...Object.entries(parameters.rollup.rates).map(([name, rate]: [string, bigint]) =>
      finding(`Rollup ${name}`, rate, rates[name as keyof WorkRates]),
    ),
    finding("Rollup vault", RollupVault?.address, await rollup.vault()),
    finding("Rollup entry price", l1QueueGasPrice, await rollup.l1QueueGasPrice()),
    finding("Rollup frozen", false, (await rollup.head()).frozen),
    ...(sequencer === undefined
      ? []
      : [finding(`sequencer ${sequencer}`, true, (await rollup.posterOf(sequencer)).sequencer)]),
    ...(await verifyOtherSequencers(rollup, sequencer, granted)),
    finding("RollupVault authority", manager, await vault.authority()),
    finding("RollupVault ROLLUP", Rollup?.address, await vault.ROLLUP()),
    finding("RollupVault ASSETS", GameAssets?.address, await vault.ASSETS()),
    finding("RollupVault REVENUE", GameRevenue?.address, await vault.REVENUE()),
    finding("RollupVault MARKETPLACE", Marketplace?.address, await vault.MARKETPLACE()),
    finding("RollupVault asset 1", COSToken?.address, await vault.tokenOf(1)),
    finding("RollupVault repays", repaid, receiver),
    finding("RollupVault share for posting", repaymentBps, shareBps),
    finding("RollupVault deposits stopped", false, await vault.areDepositsStopped()),
    ...(await verifyDepositCaps(vault, [parameters.rollup.bnbDepositCap, parameters.rollup.cosDepositCap])),
    finding("CertificateSlashing ROLLUP", Rollup?.address, await certificateSlashing.ROLLUP()),
    finding("CertificateSlashing REGISTRY", ValidatorRegistry?.address, await certificateSlashing.REGISTRY()),
  ];
}

/**
 * Checks the deposit cap of every listed asset. `initial` has the caps of the assets that the deployment lists. Any other
 * asset is reported until the admin transaction that listed it is imported.
 */
async function verifyDepositCaps(
  vault: ContractTypes["RollupVault"],
  initial: readonly bigint[],
): Promise<readonly Finding[]> {
  const count = await vault.assetCount();
  const findings: Finding[] = [];
  for (let asset = 0; asset < count; asset++) {
    const cap = await vault.depositCapOf(asset);
    findings.push(finding(`RollupVault deposit cap of asset ${asset}`, initial[asset] ?? "not listed", cap));
  }
  return findings;
}

/**
 * Checks that no unexpected account is admitted as a sequencer. The rollup has no list of sequencers, so this queries each
 * account that its logs name.
 */
async function verifyOtherSequencers(
  rollup: ContractTypes["Rollup"],
  expected: string | undefined,
  { sequencers, isComplete }: Grants,
): Promise<readonly Finding[]> {
  const subject = "other sequencers";
  const others: Finding[] = [];
  for (const account of sequencers) {
    if (account === expected) continue;
    if ((await rollup.posterOf(account)).sequencer) others.push(finding(`sequencer ${account}`, false, true));
  }
  if (!isComplete) return [...others, withoutLogs(subject)];
  return others.length > 0 ? others : [finding(subject, "none", "none")];
}
