import { TypedDataEncoder, ZeroHash, formatEther, getAddress, hexlify } from "ethers";
import type { Views } from "../../../protocol/contractAbi";
import { rollupDomain } from "../../../protocol/layer2/batches/certificate";
import { batchHash } from "../../../protocol/layer2/batches/batch";
import { chainOf, followsRollup, type RelayerConfig, type RollupConfig } from "../../config/config";
import { whyNot } from "../../../runtime/files/unusableFile";
import { wholeBody } from "../../../runtime/chain/blocks/blockBody";
import { fields } from "../../../runtime/chain/endpoints/quantity";
import type { Ask } from "../../../runtime/chain/endpoints/rpc";
import { blobsOf } from "../../../runtime/chain/blocks/transactionBlobs";
import { createLedgerCrypto } from "../../layer2/signatures/ledgerCrypto";
import { ROLLUP, type RollupAbi } from "../../../protocol/abi/rollup";
import { firstBatch, type PosterView } from "../../layer2/contract/rollupCalls";
import { ChainAccess } from "../chainAccess";
import { addressOf, type KeySource } from "../../../runtime/config/keystore";
import { PAY_BOND } from "../status/layer2Status";
import { rollupService } from "../status/rollupService";
import { fail, find, wrongDeploymentHint, type Finding } from "./finding";

const FIRST_BLOCK = "set Rollup.block in the record to the block of its creation, which an explorer shows";
const UNSERVED = "start a sequencer at once; a frozen rollup has ended (docs/OPERATING.md, RollupFrozen)";

/** Check of a sequencer's bond, which a site pays at its first start. */
export const HAS_BOND = "has the sender's bond";

/** Returns the folder if this process can write to it or create it; throws otherwise. */
const writableFolder = (folder: string): string => {
  const why = whyNot("write", folder);
  return why === undefined ? folder : fail(why);
};

/** Checks that the sender may post batches and that the log directory is writable. */
function sequencerFindings(
  subject: string,
  sender: KeySource,
  directory: string,
  view: Views<RollupAbi>,
): Promise<Finding>[] {
  const poster = async (): Promise<PosterView & { readonly address: string }> => {
    const address = await addressOf(sender);
    const { bond, leavingAt, sequencer } = await view("posterOf", address);
    return { address, bond, leavingAt, sequencer };
  };
  return [
    find(subject, "admits the sender", "let ROLLUP_ADMIN admit it (setSequencer)", async () => {
      const { address, sequencer } = await poster();
      return sequencer ? address : fail(`${address} is no sequencer: it posts only where posting is open to all`);
    }),
    find(subject, HAS_BOND, `pay it from the sender's account: ${PAY_BOND}`, async () => {
      const { address, bond, leavingAt } = await poster();
      const required = await view("BOND");
      if (leavingAt !== 0n) fail(`${address} has announced to leave: it posts no more`);
      return bond >= required
        ? `${formatEther(bond)} BNB`
        : fail(`${formatEther(bond)} of ${formatEther(required)} BNB`);
    }),
    find("sequencer", "can write its log", "correct rollup.sequencer.directory, or its folder's owner", async () => {
      return writableFolder(directory);
    }),
  ];
}

/** Checks that the chain takes blobs if the sequencer posts them, and that endpoints serve those of any poster. */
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
    const remedy = "set rollup.sequencer.mode to calldata, or cheapest";
    findings.push(
      find(subject, "can post blobs as its mode says", remedy, async () => {
        if (await hasBlobs()) return "its blocks have blobs";
        if (sequencer.mode === "cheapest") return "it has no blobs: batches are posted in calldata";
        return fail("its blocks have none (EIP-4844)");
      }),
    );
  }
  if (roles.certifier || roles.challenger) {
    const remedy = "add an endpoint with eth_getBlobSidecarByTxHash: without it no batch in blobs can be checked";
    findings.push(
      find(subject, "serves the blobs of batches", remedy, async () => {
        if (!(await hasBlobs())) return "its blocks have no blobs";
        const { blockNumber } = await access.view(ROLLUP, address, "head", [], signal);
        const { calls } = await wholeBody(ask, blockNumber);
        const latest = calls.findLast(({ to, blobHashes }) => to === address && blobHashes.length > 0);
        // Any hash shows whether the method is there.
        const blobs = await blobsOf(ask, latest?.hash ?? ZeroHash);
        if (latest === undefined) return "it has the method; the latest batch is in calldata";
        return blobs === undefined ? fail(`it has none of ${latest.hash}`) : `${blobs.length} of the latest batch`;
      }),
    );
  }
  return findings;
}

/** Checks that a rollup is neither frozen nor overdue. */
export function servedFinding(access: ChainAccess, rollup: string, signal: AbortSignal): Promise<Finding> {
  return find(`${access.config.name} rollup`, "is served", UNSERVED, async () => {
    const { state, summary } = await rollupService(access, rollup, signal);
    return state === "frozen" || state === "overdue" ? fail(summary) : summary;
  });
}

/** Checks the rollup contract, its start block, the availability of its latest batch, and the roles that use it. */
export function layer2Findings(config: RelayerConfig, signal: AbortSignal): Promise<Finding>[] {
  const { rollup } = config;
  if (rollup === undefined) return [];
  const chain = chainOf(config, rollup.chainId);
  const subject = `${chain.name} rollup`;
  const access = new ChainAccess(chain);
  const view = access.views(ROLLUP, rollup.address, signal);
  const ask: Ask = (method, params) => access.request(method, params, signal);
  return [
    find(subject, "is a rollup of this chain", wrongDeploymentHint(chain), async () => {
      const expected = TypedDataEncoder.hashDomain(rollupDomain({ chainId: rollup.chainId, rollup: rollup.address }));
      const separator = await view("domainSeparator");
      return separator === expected ? getAddress(rollup.address) : fail("its EIP-712 domain is another one");
    }),
    find(subject, "began in its start block", FIRST_BLOCK, async () => {
      const block = await wholeBody(ask, rollup.startBlock);
      const { keccak256 } = await createLedgerCrypto();
      const hash = hexlify(batchHash({ keccak256, recover: () => undefined }, firstBatch(block)));
      return hash === (await view("batchHashOf", 0))
        ? `block ${rollup.startBlock}`
        : fail("it was deployed in another block");
    }),
    find(subject, "has its latest batch in a block", "use an endpoint that serves bodies of blocks", async () => {
      const { number, blockNumber } = await view("head");
      const body = await wholeBody(ask, blockNumber);
      const isThere = number === 0n || body.calls.some(({ to }) => to === rollup.address);
      if (!isThere) fail(`block ${blockNumber} of the endpoint does not hold batch ${number}`);
      return `batch ${number} in block ${blockNumber}`;
    }),
    servedFinding(access, rollup.address, signal),
    ...blobFindings(config, rollup, access, signal),
    ...(rollup.sequencer === undefined || config.sender === undefined
      ? []
      : sequencerFindings(subject, config.sender, rollup.sequencer.directory, view)),
    ...(followsRollup(config)
      ? [
          find("layer 2", "can write its state", "correct rollup.directory, or its folder's owner", async () => {
            return writableFolder(rollup.directory);
          }),
        ]
      : []),
    ...(rollup.snapshots === undefined
      ? []
      : [
          find("snapshots", "can be written", "correct rollup.snapshots, or its folder's owner", async () => {
            return writableFolder(rollup.snapshots as string);
          }),
        ]),
  ];
}
