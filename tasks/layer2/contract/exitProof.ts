import { task } from "hardhat/config";
import type { LeafEvidence } from "../../../sdk/layer2/sequencerApi";
import { parseLeaf, readLayer2, withSequencer } from "../layer2";
import type { SequencerArgs } from "../../sequencerClient";
import { onLayer2 } from "../onLayer2";
import { TaskError } from "../../taskError";
import { openSession } from "../../session";
import { withCommonParams } from "../../taskParams";
import { writeTaskFile } from "../../fileChanges";
import { isDryRun } from "../../dryRun/dryRun";

interface ExitProofArgs extends SequencerArgs {
  readonly leaf: string;
  readonly at: string;
  readonly out?: string;
}

/**
 * The leading type bytes of withdrawal leaves, which the vault pays out: `0x07` for BNB or tokens, and `0x08` for
 * items.
 */
const EXITS: ReadonlySet<string> = new Set(["0x07", "0x08"]);

withSequencer(
  withCommonParams(
    task(
      "layer2:exit-proof",
      "Fetches and checks the Merkle proof of a layer 2 withdrawal, and prints the call that claims it",
    ),
  ),
)
  .addParam("leaf", "Leaf index of the withdrawal")
  .addOptionalParam("at", "State to prove against: `final`, which can be claimed now, or `posted`", "final")
  .addOptionalParam("out", "Path of a file to write the proof to, as JSON")
  .setAction(async (args: ExitProofArgs, hre): Promise<LeafEvidence> => {
    const session = await openSession(hre, args);
    const { contracts, sequencer } = await readLayer2(session, args);
    const { at } = args;
    if (at !== "final" && at !== "posted") throw new TaskError(`--at ${at}: expected "final" or "posted".`);
    const leaf = parseLeaf("leaf", args.leaf);
    const evidence = await onLayer2(() => sequencer.proof(leaf, at));
    if (evidence === undefined) throw new TaskError(`Leaf ${leaf} is not in a ${at} batch yet. Try again later.`);
    const { batch, hash, siblings } = evidence;
    const canonical = await contracts.rollup.batchHashOf(batch.number);
    if (canonical !== hash) {
      throw new TaskError(
        `The sequencer's proof does not match layer 1, where batch ${batch.number} has the hash ${canonical}, ` +
          `not ${hash}.`,
      );
    }
    session.say(`Leaf ${leaf} of batch ${batch.number}, state root ${batch.state.root}`);
    if (await contracts.vault.isClaimed(leaf)) {
      session.say("  this leaf has already been paid");
    } else if (EXITS.has(evidence.leaf.slice(0, 4))) {
      const proof = [batch, { index: leaf, leaf: evidence.leaf, siblings }] as const;
      const data = contracts.vault.interface.encodeFunctionData("claimExit", proof as never);
      const when =
        at === "final"
          ? "Anyone can send this call to pay out the withdrawal"
          : "When the batch is final, this call pays out the withdrawal";
      session.say(`  ${when}:\n  to ${await contracts.vault.getAddress()}\n  data ${data}`);
    } else {
      session.say("  this leaf is not a withdrawal, so it cannot be claimed while layer 2 is running");
    }
    if (args.out !== undefined) {
      const text = JSON.stringify(evidence, (_, value: unknown) => (typeof value === "bigint" ? `${value}` : value), 2);
      await writeTaskFile(args.out, `${text}\n`);
      if (!isDryRun()) session.say(`  written to ${args.out}`);
    }
    return evidence;
  });
