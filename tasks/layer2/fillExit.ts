import { AbiCoder, ZeroAddress, concat, getAddress, keccak256 } from "ethers";
import { task } from "hardhat/config";
import { taskCommand } from "../../runtime/hints";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams } from "../taskParams";
import type { RollupContracts } from "../../deploy/deploymentFile/deployedContracts";
import { exitBytes } from "../../sdk/layer2/exit";
import type { LeafEvidence } from "../../sdk/layer2/sequencerApi";
import { allowPayment } from "../transactions/allowance";
import { submit } from "../transactions/submit";
import { assetOf, openLayer2, parseLeaf, withSequencer } from "./layer2";
import type { SequencerArgs } from "../sequencerClient";
import { onLayer2 } from "./onLayer2";

withSequencer(
  withCommonParams(
    task(
      "layer2:fill-exit",
      "Fills a fast withdrawal: pays its recipient now, and earns its fee when the withdrawal is final",
    ),
  ),
)
  .addParam("exit", "Leaf index of the withdrawal, which must be in a batch that is posted on layer 1")
  .setAction(async (args: SequencerArgs & { readonly exit: string }, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const { contracts, sequencer } = await openLayer2(session, args);
    const { rollup, vault } = contracts;
    const index = parseLeaf("exit", args.exit);
    const exit = await onLayer2(() => sequencer.leaf(index));
    if (exit?.kind !== "Exit") {
      throw new TaskError(`--exit ${index}: leaf ${index} is not a withdrawal of BNB or a token.`);
    }
    const evidence = await onLayer2(() => sequencer.proof(index, "posted"));
    if (evidence?.leaf !== exitBytes(exit)) {
      throw new TaskError(`Withdrawal ${index} is not in a posted batch yet. Try again later.`);
    }
    const hash = await provenBatch(contracts, evidence);
    const { address: token, show } = await assetOf(session, contracts, exit.asset);
    const amount = exit.amount - exit.fee;
    const data = vault.interface.encodeFunctionData("fillExit", [evidence.leaf]);
    const call = { to: await vault.getAddress(), data, value: token === ZeroAddress ? amount : 0n };
    await allowPayment(session, { token, amount, show, payee: call.to, name: "the vault" }, call);
    const what =
      `Pay ${show(amount)} to ${getAddress(exit.receiver)} now, and receive ${show(exit.amount)} when ` +
      `withdrawal ${index} is final. You lose the payment if it never becomes final. Its batch is ` +
      `${(await rollup.isCertified(hash)) ? "" : "not "}certified. This command does not check that the batch is valid ` +
      "or safe from a freeze, and a certificate guarantees neither";
    await submit(session, what, call);
    session.say("  When the batch is final, claim your payment with:");
    session.say(`  ${taskCommand("layer2:withdraw")} --network ${session.network} --claim ${index}`);
  });

/**
 * Verifies the Merkle proof of a withdrawal against a batch posted on layer 1, and returns that batch's hash. The vault
 * does not verify a withdrawal when it is filled, so this check protects the account that fills it.
 */
async function provenBatch(
  { rollup }: RollupContracts,
  { batch, index, leaf, siblings }: LeafEvidence,
): Promise<string> {
  const root = siblings.reduce(
    (node, sibling, level) => keccak256(concat((index >>> level) % 2 === 0 ? [node, sibling] : [sibling, node])),
    keccak256(leaf),
  );
  const hash = keccak256(AbiCoder.defaultAbiCoder().encode(rollup.interface.getFunction("finalState").inputs, [batch]));
  if (root === batch.state.root && hash === (await rollup.batchHashOf(batch.number))) return hash;
  throw new TaskError(
    `The sequencer's proof of withdrawal ${index} does not match any batch on layer 1. Do not fill this ` +
      "withdrawal.",
  );
}
