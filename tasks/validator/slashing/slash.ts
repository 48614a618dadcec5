import type { BaseContract } from "ethers";
import { task } from "hardhat/config";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { Target } from "../../../protocol/crosschain/header";
import { openDeployment } from "../../openDeployment";
import { withExplainedErrors, openSession, type Session } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { rehearse, submit } from "../../transactions/submit";
import { STATUS, openRegistry } from "../registry";
import { LaneHistory } from "./laneHistory";
import { proofsOf, type Proof } from "./proofs";
import { readStatements, type EvidenceArgs } from "./statements";

withCommonParams(
  task("validator:slash", "Slashes each validator whose key has signed something false or contradictory"),
)
  .addOptionalParam("transaction", "Hash of a forged delivery or rotation, or of the certificate of a refuted batch")
  .addOptionalParam(
    "file",
    "Lines of evidence: a logged equivocation, an answer of /attestations, a call's input in hex",
  )
  .addOptionalParam("chain", "Id of the chain on which the transaction or call was made; default: this one")
  .addOptionalParam("rpc", "Network or URL of that chain; default: the configured one")
  .setAction(async (args: CommonArgs & EvidenceArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    await withExplainedErrors(session, () => slashAll(session, args));
  });

withCommonParams(
  task("validator:pause-lanes", "Pauses all lanes if a third of the set was slashed and the automatic pause failed"),
).setAction(async (args: CommonArgs, hre): Promise<void> => pauseLanes(await openSession(hre, args)));

async function pauseLanes(session: Session): Promise<void> {
  const { registry, address } = await openRegistry(session);
  if (!(await registry.pauseDue())) throw new TaskError("no pause is due: only the guardian can pause lanes now");
  const data = registry.interface.encodeFunctionData("pauseLanes");
  await submit(session, "Pause all lanes: a third of the set is slashed", { to: address, data });
}

async function slashAll(session: Session, args: EvidenceArgs): Promise<void> {
  const [{ registry }, deployment] = [await openRegistry(session), await openDeployment(session)];
  const statements = await readStatements(session, deployment, args);
  if (statements.length === 0) throw new TaskError("name the evidence: --transaction, --file, or both");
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
    // A slash succeeds without the gas for its pause, so an estimate may leave that out.
    const canPause = await registry.pauseLanes.staticCall().then(
      () => true,
      () => false,
    );
    if (canPause) await pauseLanes(session);
  }
  // A pause that fails is reported last: it must spare no signer.
  if (await registry.pauseDue()) await pauseLanes(session);
  if (spared.length > 0) throw new TaskError(`not slashed: ${spared.join("; ")}`);
}

/** Sends the first proof that holds; returns the reasons if none does. */
async function slash(
  session: Session,
  { slashing, rollup }: DeployedContracts,
  operator: string,
  proofs: AsyncIterable<Proof>,
): Promise<string | undefined> {
  const { address: from } = await session.signer();
  const reasons = new Map<string, string>();
  for await (const [name, ...values] of proofs) {
    const contract = (name === "proveInvalidCertificate" ? rollup?.certificateSlashing : slashing) as BaseContract;
    const call = { to: await contract.getAddress(), data: contract.interface.encodeFunctionData(name, values) };
    try {
      await rehearse(session, from, call);
    } catch (error) {
      if (!(error instanceof TaskError)) throw error;
      reasons.set(name, `${name}: ${error.message}`);
      continue;
    }
    await submit(session, `Slash ${operator} by ${name}: it loses its deposit for good`, call);
    return undefined;
  }
  return [...reasons.values()].join(", ") || "a header of another chain counts only beside one that contradicts it";
}

/** Returns a function that keeps one history for each lane. */
async function historiesOf({ provider, chainId }: Session, { gateway, deploymentFile }: DeployedContracts) {
  const source = { sourceChainId: chainId, sourceGateway: await gateway.getAddress() };
  const known = new Map<string, LaneHistory>();
  return (target: Target): LaneHistory => {
    const lane = { ...source, targetChainId: target.chainId, targetGateway: target.gateway };
    const key = `${target.chainId} ${target.gateway}`;
    const history = known.get(key) ?? new LaneHistory(provider, lane, deploymentFile.contracts.Gateway?.block ?? 0);
    known.set(key, history);
    return history;
  };
}
