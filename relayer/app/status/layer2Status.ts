import { ZeroAddress, formatEther } from "ethers";
import type { Views } from "../../../protocol/contractAbi";
import { documentLink } from "../../../runtime/hints";
import type { ChainAccess } from "../chainAccess";
import type { RelayerConfig, RollupConfig } from "../../config/config";
import { isoTime } from "../../../runtime/isoTime";
import type { RoleStatus } from "../../layer2/probe/roleMonitor";
import type { OwnProcess } from "./ownProcess";
import { ROLLUP, type RollupAbi } from "../../../protocol/abi/rollup";
import type { Store } from "../../store/store";

/** The number of most recent batches that are checked for a certificate. */
const CHECKED_BATCHES = 32n;

/** The status lines for a rollup, and the problems that need the operator's attention (`needs`). */
export interface RollupReport {
  readonly lines: readonly string[];
  readonly needs: readonly string[];
}

interface Accounts {
  readonly signer: string | undefined;
  readonly nextSigner?: string | undefined;
  readonly sender: string | undefined;
}

/** Describes the rollup's state on layer 1 and this operator's roles in it. */
export async function describeRollup(
  config: RelayerConfig & { readonly rollup: RollupConfig },
  deps: { readonly access: ChainAccess; readonly store: Store; readonly process: OwnProcess },
  { signer, nextSigner, sender }: Accounts,
  signal: AbortSignal,
): Promise<RollupReport> {
  const { rollup, roles } = config;
  const { access, store, process } = deps;
  const needs: string[] = [];
  const view = access.views(ROLLUP, rollup.address, signal);

  const head = await view("head");
  const window = await view("CHALLENGE_SECONDS");
  const lines = [
    `${access.config.name} rollup: batch ${head.number} posted ${isoTime(head.postedAt)} in block ${head.blockNumber}, ` +
      `${await formatCertified(view, head.number)}, challengeable until ${isoTime(head.postedAt + window)}`,
    `  queue ${head.queueLength}, waiting ${head.queueLength - head.queue}`,
  ];
  const progress = process.kind === "responding" ? process.progress : undefined;
  if (progress !== undefined) {
    lines.push(`  re-executed here up to ${progress.executed}, final up to ${progress.final}`);
    if (progress.invalidBatch !== undefined) {
      needs.push(
        `batch ${progress.invalidBatch} of layer 2 is invalid. See InvalidBatch in ` +
          `${documentLink("ops/prometheus/alerts.yml")}.`,
      );
    }
  }
  const sequencer = process.kind === "responding" ? process.sequencer : undefined;
  if (sequencer !== undefined) lines.push(`  this sequencer: ${formatRole(sequencer)}`);
  if (sequencer !== undefined && sequencer.lostFrames > 0) {
    needs.push("the database has lost acknowledged transactions. Check that its replication is synchronous.");
  }
  for (const key of [signer, nextSigner]) {
    if (!roles.certifier || key === undefined) continue;
    const target = { chainId: rollup.chainId, rollup: rollup.address };
    const last = await store.rollup.lastSigned(target, key);
    lines.push(`  certifier ${key}: ${last === undefined ? "certified nothing yet" : `certified up to ${last}`}`);
  }
  if (roles.challenger && sender !== undefined) {
    const reward = await view("owed", sender, ZeroAddress);
    lines.push(`  challenger ${sender}: ${formatEther(reward)} BNB of rewards to withdraw`);
  }
  return { lines, needs };
}

function formatRole({ role, term, isReady, lagSeconds }: RoleStatus): string {
  if (role === "standby") return `standby, ${isReady ? "ready" : "not ready"}, ${lagSeconds.toFixed(1)} s behind`;
  return term === 0 ? role : `${role} in term ${term}`;
}

/**
 * Describes the most recent certified batch. A certificate also covers all earlier batches, so only the highest
 * certified batch number is reported.
 */
async function formatCertified(view: Views<RollupAbi>, latest: bigint): Promise<string> {
  for (let number = latest; number > 0n && latest - number < CHECKED_BATCHES; number--) {
    if (await view("isCertified", await view("batchHashOf", number))) {
      return `certified up to ${number}`;
    }
  }
  return latest === 0n
    ? "not certified"
    : `none of the last ${CHECKED_BATCHES < latest ? CHECKED_BATCHES : latest} is certified`;
}
