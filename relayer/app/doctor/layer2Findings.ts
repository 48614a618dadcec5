import { join } from "node:path";
import { TypedDataEncoder, ZeroHash, formatEther, getAddress, hexlify } from "ethers";
import type { Views } from "../../../protocol/contractAbi";
import { rollupDomain } from "../../../protocol/layer2/batches/certificate";
import { batchHash } from "../../../protocol/layer2/batch";
import { documentLink } from "../../../runtime/hints";
import {
  chainOf,
  followsRollup,
  onlyDelivers,
  type RelayerConfig,
  type RollupConfig,
  type SequencerConfig,
} from "../../config/config";
import { MANIFEST } from "../../layer2/sequencer/storage/logManifest";
import { inspectStore } from "../../store/inspectStore";
import { requireMoved } from "../../../runtime/files/movedData";
import { whyNot } from "../../../runtime/files/unusableFile";
import { BlockData } from "../../../runtime/chain/blocks/blockData";
import { EndpointPool } from "../../../runtime/chain/endpoints/endpointPool";
import type { BlockBody } from "../../../runtime/ports";
import { fields } from "../../../runtime/chain/endpoints/quantity";
import type { Ask } from "../../../runtime/chain/endpoints/rpc";
import { blobsOf } from "../../../runtime/chain/blocks/transactionBlobs";
import { createLedgerCrypto } from "../../layer2/signatures/ledgerCrypto";
import { ROLLUP, type RollupAbi } from "../../../protocol/abi/rollup";
import { firstBatch, type PosterView } from "../../layer2/contract/rollupCalls";
import { ChainAccess } from "../chainAccess";
import { addressOf, type KeySource } from "../../../runtime/config/keystore";
import { payBondCommand } from "../checks/rollupChecks";
import { rollupService } from "../checks/rollupService";
import { fail, find, wrongDeploymentHint, type Finding } from "./finding";

const FIRST_BLOCK =
  "In the deployment file, set Rollup.block to the block in which the contract was deployed. A block " +
  "explorer shows it.";
const unservedRemedy = (): string =>
  "If the rollup is overdue, start a sequencer immediately. A frozen rollup cannot be restarted: see " +
  `RollupFrozen in ${documentLink("ops/prometheus/alerts.yml")}.`;

/**
 * The name of the check that the sequencer's bond is paid. A site pays this bond automatically when it first starts.
 */
export const HAS_BOND = "has the sender's bond";

/** Returns the folder if this process can write to it or create it; throws otherwise. */
const writableFolder = (folder: string): string => {
  const why = whyNot("write", folder);
  return why === undefined ? folder : fail(why);
};

/** Returns the reader of a running follower, which asks the next endpoint if one lacks a transaction or a blob. */
function blockDataOf({ config }: ChainAccess): BlockData {
  const { chainId, endpoints, requestTimeoutMs } = config;
  return new BlockData(chainId, new EndpointPool({ chainId, endpoints, timeoutMs: requestTimeoutMs }));
}

/** Reads the block that contains the rollup's latest batch. */
async function latestBatch(access: ChainAccess, rollup: string, signal: AbortSignal) {
  const { number, blockNumber } = await access.view(ROLLUP, rollup, "head", [], signal);
  const accept = (body: BlockBody): BlockBody | undefined =>
    number === 0n || body.calls.some(({ to }) => to === rollup) ? body : undefined;
  return { number, body: await blockDataOf(access).fromBody(blockNumber, accept, signal) };
}

/** Checks that the sender may post batches and that its log is writable. */
function sequencerFindings(
  subject: string,
  sender: KeySource,
  { directory, postgres }: SequencerConfig,
  view: Views<RollupAbi>,
  codeProblemOf: (account: string) => Promise<string | undefined>,
): Promise<Finding>[] {
  const poster = async (): Promise<PosterView & { readonly address: string }> => {
    const address = await addressOf(sender);
    const { bond, leavingAt, sequencer } = await view("posterOf", address);
    return { address, bond, leavingAt, sequencer };
  };
  return [
    find(subject, "admits the sender", "Ask ROLLUP_ADMIN to call setSequencer for this account.", async () => {
      const { address, sequencer } = await poster();
      return sequencer
        ? address
        : fail(`${address} is not an admitted sequencer, so it can post only while posting is open to everyone`);
    }),
    find(
      subject,
      "has a sender without code",
      `See SequencerCannotPost in ${documentLink("ops/prometheus/alerts.yml")}.`,
      async () => {
        const address = await addressOf(sender);
        const problem = await codeProblemOf(address);
        return problem === undefined ? address : fail(problem);
      },
    ),
    find(subject, HAS_BOND, `Pay the bond from the sender account: ${payBondCommand()}`, async () => {
      const { address, bond, leavingAt } = await poster();
      const required = await view("BOND");
      if (leavingAt !== 0n) fail(`${address} has announced that it will leave and can no longer post batches`);
      return bond >= required
        ? `${formatEther(bond)} BNB`
        : fail(`${formatEther(bond)} of ${formatEther(required)} BNB`);
    }),
    postgres === undefined
      ? find("sequencer", "can write its log", "Check rollup.sequencer.directory and its permissions.", async () => {
          return writableFolder(directory);
        })
      : find("sequencer", "can write its log", "Check rollup.sequencer.postgres and the database.", async () => {
          requireMoved([join(directory, MANIFEST)]);
          return `PostgreSQL, ${await inspectStore({ postgres })}`;
        }),
  ];
}

/**
 * Checks that the chain supports blobs if the sequencer is configured to post them. For the certifier and challenger
 * roles, it also checks that the RPC endpoints serve blobs, because any batch poster may use them.
 */
function blobFindings(
  { roles }: RelayerConfig,
  { address, sequencer }: RollupConfig,
  access: ChainAccess,
  signal: AbortSignal,
): Promise<Finding>[] {
  const subject = `${access.config.name} rollup`;
  const ask: Ask = (method, params) => access.request(method, params, signal);
  const hasBlobs = async (): Promise<boolean> => {
    const { excessBlobGas } = fields(await ask("eth_getBlockByNumber", ["latest", false]), "block");
    return (excessBlobGas ?? null) !== null;
  };
  const findings: Promise<Finding>[] = [];
  if (sequencer !== undefined && sequencer.mode !== "calldata") {
    const remedy = "Set rollup.sequencer.mode to calldata or cheapest.";
    findings.push(
      find(subject, "supports the configured posting mode", remedy, async () => {
        if (await hasBlobs()) return "the chain supports blobs";
        if (sequencer.mode === "cheapest") return "the chain does not support blobs, so batches are posted in calldata";
        return fail("the chain does not support blobs (EIP-4844)");
      }),
    );
  }
  if (roles.certifier || roles.challenger) {
    const remedy =
      "Add an RPC endpoint that supports eth_getBlobSidecarByTxHash. Without it, batches posted in blobs cannot " +
      "be verified.";
    findings.push(
      find(subject, "serves the blobs of batches", remedy, async () => {
        if (!(await hasBlobs())) return "the chain does not support blobs";
        const { body } = await latestBatch(access, address, signal);
        const latest = body.calls.findLast(({ to, blobHashes }) => to === address && blobHashes.length > 0);
        if (latest === undefined) {
          // Without a blob transaction, the zero hash is enough to test whether the RPC method is supported.
          await blobsOf(ask, ZeroHash);
          return "the RPC method is supported (the latest batch uses calldata)";
        }
        const { length } = latest.blobHashes;
        const accept = async (blobs: readonly unknown[]) => (blobs.length === length ? blobs : undefined);
        await blockDataOf(access).fromBlobs(latest.hash, accept, signal);
        return `fetched ${length} blobs of the latest batch`;
      }),
    );
  }
  return findings;
}

/** Checks that a rollup is neither frozen nor overdue. */
function servedFinding(access: ChainAccess, rollup: string, signal: AbortSignal): Promise<Finding> {
  return find(`${access.config.name} rollup`, "is neither overdue nor frozen", unservedRemedy(), async () => {
    const { state, summary } = await rollupService(access, rollup, signal);
    return state === "frozen" || state === "overdue" ? fail(summary) : summary;
  });
}

/** Checks the rollup contract, its start block, the availability of its latest batch, and the roles that use it. */
export function layer2Findings(config: RelayerConfig, signal: AbortSignal): Promise<Finding>[] {
  const { rollup } = config;
  if (rollup === undefined || onlyDelivers(config)) return [];
  const chain = chainOf(config, rollup.chainId);
  const subject = `${chain.name} rollup`;
  const access = new ChainAccess(chain);
  const view = access.views(ROLLUP, rollup.address, signal);
  return [
    find(subject, "is a rollup of this chain", wrongDeploymentHint(chain), async () => {
      const expected = TypedDataEncoder.hashDomain(rollupDomain({ chainId: rollup.chainId, rollup: rollup.address }));
      const separator = await view("domainSeparator");
      return separator === expected ? getAddress(rollup.address) : fail("the contract's EIP-712 domain does not match");
    }),
    find(subject, "was deployed in the configured block", FIRST_BLOCK, async () => {
      const block = await blockDataOf(access).fromBody(rollup.startBlock, (body) => body, signal);
      const { keccak256 } = await createLedgerCrypto();
      const hash = hexlify(batchHash({ keccak256, recover: () => undefined }, firstBatch(block)));
      return hash === (await view("batchHashOf", 0))
        ? `block ${rollup.startBlock}`
        : fail("the rollup was deployed in a different block");
    }),
    find(subject, "has its latest batch in a block", "Use an RPC endpoint that serves full block bodies.", async () => {
      const { number, body } = await latestBatch(access, rollup.address, signal);
      return `batch ${number} in block ${body.number}`;
    }),
    servedFinding(access, rollup.address, signal),
    ...blobFindings(config, rollup, access, signal),
    ...(rollup.sequencer === undefined || config.sender === undefined
      ? []
      : sequencerFindings(subject, config.sender, rollup.sequencer, view, (account) =>
          access.posterCodeProblem(account, signal),
        )),
    ...(followsRollup(config)
      ? [
          find("layer 2", "can write its state", "Check rollup.directory and its permissions.", async () => {
            return writableFolder(rollup.directory);
          }),
        ]
      : []),
    ...(rollup.snapshots === undefined || !followsRollup(config)
      ? []
      : [
          find("snapshots", "can be written", "Check rollup.snapshots and its permissions.", async () => {
            return writableFolder(rollup.snapshots as string);
          }),
        ]),
  ];
}
