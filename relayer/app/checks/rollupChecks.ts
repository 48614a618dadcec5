import { formatEther } from "ethers";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { documentLink, taskCommand } from "../../../runtime/hints";
import { isoTime } from "../../../runtime/isoTime";
import type { ChainAccess } from "../chainAccess";
import { rollupService } from "./rollupService";
import { onChain, problemIf, type StateCheck } from "./stateCheck";

/** Returns the command that pays a poster's bond. */
export const payBondCommand = (): string =>
  `${taskCommand("layer2:bond")} --network <network> with KEYSTORE set to the sender's keystore`;

/** Checks that the rollup is not frozen, and that its batches are posted on time. */
export function rollupCheck(access: ChainAccess, rollup: string): StateCheck {
  return {
    name: "rollup",
    ...onChain(access.config),
    async read(signal) {
      const { state, summary } = await rollupService(access, rollup, signal);
      return {
        summary,
        problems: [
          ...problemIf(
            state === "frozen",
            "RollupFrozen",
            "layer 2 is permanently frozen. Stop the layer 2 roles, and see RollupFrozen in " +
              `${documentLink("ops/prometheus/alerts.yml")}.`,
          ),
          ...problemIf(
            state === "overdue",
            "RollupOverdue",
            "layer 2 is overdue. A sequencer must post a batch soon, or anyone will be able to freeze the rollup.",
          ),
        ],
      };
    },
  };
}

/** Checks that the rollup accepts batches from the sequencer's account, which must be admitted and bonded, and have no code. */
export function sequencerCheck(access: ChainAccess, rollup: string, account: string): StateCheck {
  const { subject, labels } = onChain(access.config);
  return {
    name: "sequencer bond",
    subject,
    labels,
    async read(signal) {
      const view = access.views(ROLLUP, rollup, signal);
      const { bond, leavingAt, sequencer } = await view("posterOf", account);
      const required = await view("BOND");
      const codeProblem = await access.posterCodeProblem(account, signal);
      const withdrawable = leavingAt === 0n ? undefined : isoTime(leavingAt + (await view("CHALLENGE_SECONDS")));
      const unless = (holds: boolean, message: string) => problemIf(!holds, "SequencerCannotPost", message);
      return {
        summary:
          `sequencer ${account}: ${sequencer ? "admitted" : "not admitted"}, ` +
          `bond ${formatEther(bond)} of ${formatEther(required)} BNB`,
        problems: [
          ...unless(sequencer, "the sequencer is not admitted. Ask ROLLUP_ADMIN to call setSequencer."),
          ...unless(codeProblem === undefined, `the sequencer's account ${codeProblem}`),
          ...unless(
            bond >= required,
            "the sequencer's bond is not paid in full. If it was slashed, find the cause of the invalid batch " +
              `first. Then run ${payBondCommand()}`,
          ),
          ...unless(
            withdrawable === undefined,
            `the sequencer has announced that it is leaving, so it cannot post. Its bond unlocks at ${withdrawable}.`,
          ),
        ],
        record: (metrics) => metrics.bond.set({ ...labels, account }, Number(bond)),
      };
    },
  };
}
