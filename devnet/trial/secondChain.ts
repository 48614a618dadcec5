import { rm } from "node:fs/promises";
import { parseEther, toQuantity, type TransactionReceipt } from "ethers";
import type { ArtifactSource } from "../../deploy/contracts";
import { deploy } from "../../deploy/deployment";
import { DeploymentError } from "../../deploy/deploymentError";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { withDeploymentLock } from "../../deploy/deploymentFile/deploymentLock";
import { firstBlockOf, logHistoryOf } from "../../deploy/logHistory";
import { genesisOf } from "../../deploy/operators";
import { localParameters } from "../../deploy/parameters";
import { LANE_FEES, LANE_LIMITS } from "../../deploy/parameters/lanes";
import { AdminTxReader, withAdminTx } from "../../deploy/roles/adminTxs";
import { providerOf } from "../../sdk/chain/sendAndConfirm";
import { walletsOf, type TrialAccounts } from "../../deploy/trial/trialAccounts";
import { TRIAL_CHAIN_ID } from "../../deploy/trial/trialNetwork";
import type { Rotation } from "../../protocol/crosschain/header";
import { programCommand } from "../../runtime/hints";
import { startRemote } from "../localChains";
import { ACCOUNTS } from "../network";
import type { TrialSenders } from "./trialSenders";
import type { HomeContracts } from "./trialValidators";

const FIRST_CHAIN_ID = 31_340n;
const LAST_CHAIN_ID = 31_399n;
const BLOCK_SECONDS = 1;
const BALANCE = parseEther("100");

/** The trial on BSC's testnet. */
export interface Home {
  readonly contracts: HomeContracts;
  readonly accounts: TrialAccounts;
  readonly artifacts: ArtifactSource;
  /** The path of the deployment file. */
  readonly deployment: string;
}

/** A local chain with a gateway whose lane leads to the trial. It loses its state when it stops. */
export interface SecondChain {
  readonly chainId: bigint;
  readonly url: string;
  readonly gateway: string;
  /** The path of its deployment file. */
  readonly deployment: string;
  stop(): Promise<void>;
}

/**
 * Returns the first local chain ID to which no lane is open. An ID is never used twice, because the validators would
 * sign lane headers that conflict with those of the earlier chain, and could be slashed for that.
 * @throws `DeploymentError` if all 60 IDs have been used.
 */
export function unusedChainId(lanes: readonly bigint[]): bigint {
  for (let chainId = FIRST_CHAIN_ID; chainId <= LAST_CHAIN_ID; chainId++) {
    if (!lanes.includes(chainId)) return chainId;
  }
  throw new DeploymentError(
    `This trial has used all of its 60 chain IDs, one for each start. Run \`${programCommand("trial", "end")} --to ` +
      "<your address>`, and deploy a new trial.",
  );
}

/** Starts a local chain, funds the trial's accounts on it, and deploys a gateway and Echo with this signer set. */
export async function startSecondChain(
  { contracts, accounts, artifacts }: Home,
  { chainId, epoch, deployment }: { readonly chainId: bigint; readonly epoch: Rotation; readonly deployment: string },
): Promise<SecondChain> {
  const { node, provider, account } = await startRemote({ blockTime: BLOCK_SECONDS }, Number(chainId));
  for (const { address } of walletsOf(accounts)) await node.rpc("hardhat_setBalance", [address, toQuantity(BALANCE)]);
  const parameters = localParameters({
    chainId,
    network: "custom",
    multisig: await account(ACCOUNTS.multisig).getAddress(),
    guardian: await account(ACCOUNTS.guardian).getAddress(),
    genesis: await genesisOf(epoch, provider),
    lanes: [{ chainId: TRIAL_CHAIN_ID, gateway: await contracts.gateway.getAddress(), limits: LANE_LIMITS }],
  });
  await rm(deployment, { force: true });
  const { gateway } = await deploy({
    signer: account(ACCOUNTS.deployer),
    parameters,
    deploymentStore: fileDeploymentStore(deployment),
    artifacts,
  });
  provider.destroy();
  return { chainId, url: node.url, gateway: await gateway.getAddress(), deployment, stop: node.stop };
}

/**
 * Opens the lane from BSC's testnet to the second chain and sets its fees, in one transaction. The gateway rejects a
 * chain ID that it knows, so this succeeds only for a chain for which no validator has signed anything.
 */
export async function openTrialLane(home: Home, second: SecondChain, senders: TrialSenders): Promise<void> {
  const { gateway, accessManager } = home.contracts;
  const calls = [
    gateway.interface.encodeFunctionData("addLane", [second.chainId, second.gateway, LANE_LIMITS]),
    gateway.interface.encodeFunctionData("setFees", [second.chainId, LANE_FEES]),
  ].map((call) => accessManager.interface.encodeFunctionData("execute", [gateway.target, call]));
  const { to, data } = await accessManager.multicall.populateTransaction(calls);
  await recordLane(home, await senders.send(home.accounts.multisig, "Opening the lane", { to, data }));
}

/**
 * Adds lanes to the deployment file that an interrupted start opened but did not record, so that `verify:state` expects
 * them.
 */
export async function recordMissedLanes(home: Home, lanes: readonly bigint[]): Promise<void> {
  const { gateway, deploymentFile } = home.contracts;
  const provider = providerOf(home.accounts.multisig);
  const missed = lanes.filter((chainId) => !deploymentFile.lanes.some((lane) => lane.chainId === `${chainId}`));
  for (const chainId of missed) {
    const topics = gateway.interface.encodeFilterTopics("LaneAdded", [chainId]) as string[];
    const { logs } = await logHistoryOf(provider).search(
      { address: await gateway.getAddress(), topics },
      { from: firstBlockOf(deploymentFile, "Gateway"), until: (page) => page.length > 0 },
    );
    for (const { transactionHash } of logs) {
      const receipt = await provider.getTransactionReceipt(transactionHash);
      if (receipt !== null) await recordLane(home, receipt);
    }
  }
}

function recordLane({ contracts, artifacts, deployment }: Home, receipt: TransactionReceipt): Promise<void> {
  return withDeploymentLock(deployment, async () => {
    const store = fileDeploymentStore(deployment);
    const deploymentFile = (await store.load()) ?? contracts.deploymentFile;
    const adminTx = (await AdminTxReader.over(deploymentFile, artifacts)).adminTxOf(receipt);
    if (adminTx !== undefined) await store.save(withAdminTx(deploymentFile, adminTx));
  });
}
