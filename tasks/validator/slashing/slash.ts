import type { BaseContract } from "ethers";
import { task } from "hardhat/config";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { Target } from "../../../protocol/crosschain/header";
import { encodeProof, type Proof } from "../../../relayer/evidence/proofs";
import { openDeployment } from "../../openDeployment";
import { withExplainedErrors, openSession, type Session } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { continueFromChain, rehearse, submit, submitFirst } from "../../transactions/submit";
import { STATUS, openRegistry } from "../registry";
import { LaneHistory } from "./laneHistory";
import { proofsOf } from "./proofs";
import { readStatements, type EvidenceArgs } from "./statements";
import { currentDryRun } from "../../dryRun/dryRun";

withCommonParams(
  task("validator:slash", "Slashes every validator whose key signed an invalid statement or two conflicting ones"),
)
  .addOptionalParam(
    "transaction",
    "Hash of a transaction with a forged delivery or rotation, or with the certificate of a rolled-back batch",
  )
  .addOptionalParam(
    "file",
    "File with one piece of evidence per line: the output of `relayer evidence`, a response from " +
      "/attestations, /rotations or /rollup/certificates, or hex calldata",
  )
  .addOptionalParam("chain", "ID of the chain on which the transaction or call was made (default: this chain)")
  .addOptionalParam("rpc", "Network name or RPC URL of that chain (default: its configured network)")
  .setAction(async (args: CommonArgs & EvidenceArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    await withExplainedErrors(session, () => slashAll(session, args));
  });

withCommonParams(
  task("validator:pause-lanes", "Pauses all lanes if a third of the set was slashed and the automatic pause failed"),
).setAction(async (args: CommonArgs, hre): Promise<void> => pauseLanes(await openSession(hre, args)));

async function pauseLanes(session: Session): Promise<void> {
  const { registry, address } = await openRegistry(session);
  if (!(await registry.pauseDue())) {
    throw new TaskError("The automatic pause is not due, so only the guardian can pause lanes now.");
  }
  const data = registry.interface.encodeFunctionData("pauseLanes");
  await submit(session, "Pause all lanes: a third of the set is slashed", { to: address, data });
}

async function slashAll(session: Session, args: EvidenceArgs): Promise<void> {
  const { registry } = await openRegistry(session);
  const deployment = await openDeployment(session);
  const statements = await readStatements(session, deployment, args);
  if (statements.length === 0) throw new TaskError("The evidence is missing. Pass --transaction, --file, or both.");
  await continueFromChain(session);
  const historyOf = await historiesOf(session, deployment);
  const spared: string[] = [];
  for (const signer of new Set(statements.map((each) => each.signer))) {
    const { operator } = await registry.keyOf(signer);
    const { status } = await registry.operatorOf(operator);
    if (status === STATUS.none) spared.push(`${signer}: no validator has this key; check --chain`);
    else if (status === STATUS.slashed) session.say(`${operator} is slashed already`);
    else {
      const own = statements.filter((each) => each.signer === signer);
      const rejection = await slash(session, deployment, operator, proofsOf(own, session.chainId, historyOf));
      if (rejection !== undefined) spared.push(`${operator}: ${rejection}`);
    }
    // A slash succeeds even if it lacks the gas to pause the lanes, so the gas estimate may not cover the pause.
    const canPause = await registry.pauseLanes.staticCall().then(
      () => true,
      () => false,
    );
    if (canPause) await pauseLanes(session);
  }
  const dryRun = currentDryRun();
  if (dryRun !== undefined && dryRun.transactions.length > 0) {
    dryRun.addAction("pause all lanes if a third of the set is then slashed");
  }
  // Report a failed pause last, so that it cannot prevent any signer from being slashed.
  if (await registry.pauseDue()) await pauseLanes(session);
  if (spared.length > 0) throw new TaskError(`Some signers were not slashed: ${spared.join("; ")}`);
}

/** Sends the first valid proof. Returns the revert reasons if none is valid. */
async function slash(
  session: Session,
  { slashing, rollup }: DeployedContracts,
  operator: string,
  proofs: AsyncIterable<Proof>,
): Promise<string | undefined> {
  const { address: from } = await session.signer();
  const reasons = new Map<string, string>();
  for await (const proof of proofs) {
    const [name] = proof;
    const { contract, data } = encodeProof(proof);
    const recipient = (contract === "slashing" ? slashing : rollup?.certificateSlashing) as BaseContract;
    const call = { to: await recipient.getAddress(), data };
    try {
      await rehearse(session, from, call);
    } catch (error) {
      if (!(error instanceof TaskError)) throw error;
      reasons.set(name, `${name}: ${error.message}`);
      continue;
    }
    await submitFirst(session, `Slash ${operator} with ${name}: it permanently loses its collateral`, call);
    return undefined;
  }
  return (
    [...reasons.values()].join(", ") ||
    "a header from another chain is evidence only together with a header that contradicts it"
  );
}

/** Returns a function that keeps one history for each lane. */
async function historiesOf(session: Session, deployment: DeployedContracts) {
  const source = { sourceChainId: session.chainId, sourceGateway: await deployment.gateway.getAddress() };
  const known = new Map<string, LaneHistory>();
  return (target: Target): LaneHistory => {
    const lane = { ...source, targetChainId: target.chainId, targetGateway: target.gateway };
    const key = `${target.chainId} ${target.gateway}`;
    const history = known.get(key) ?? new LaneHistory(session, deployment, lane);
    known.set(key, history);
    return history;
  };
}
