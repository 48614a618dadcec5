import { randomBytes } from "node:crypto";
import { copyFileSync, mkdirSync } from "node:fs";
import { basename, join } from "node:path";
import { AbiCoder, hexlify, keccak256, toBeHex, TypedDataEncoder, getBytes, type JsonRpcProvider } from "ethers";
import { buildArtifacts } from "../../../deploy/contracts";
import { startAnvil, type LocalNode } from "../../../devnet/nodes/nodes";
import { DATA_MODE } from "../../../protocol/layer2/batch";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { TransactionDigests, encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { writeSnapshot } from "../../../relayer/layer2/follower/snapshots/snapshot";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { nativeSigner, openAccounts } from "../../../tools/bench/layer2/transfers";
import { writeDeploymentFile } from "../deploymentFile";
import { player, segmentOf } from "../layer2/ledger";
import { Layer2, PARAMS, deployRollupFrom, type RollupFixture } from "../layer2/rollup";
import { accountsOn, providerAt } from "../localAccounts";
import { temporaryFolder } from "../temporaryFolder";

/** The number of accounts whose keys are known. */
export const PLAYERS = 32;
const CHAIN_ID = 31_337;
const ADDRESS_BYTES = 20;
/** Batches become final within a run, so that the log is pruned, and the batch rate limit never delays a transfer. */
const TERMS = {
  ...PARAMS,
  challengeSeconds: 20n,
  rates: { ...PARAMS.rates, batchMicros: 1_000n, segmentMicros: 10n, gasPerMicro: 10_000n, leafMillis: 1n },
};
/** The address of a staking contract whose storage is written directly, and the slots of its totals and its holdings. */
const STAKING = { address: `0x${"57".repeat(20)}`, totalSlot: 14, holdingsSlot: 15 };

/** A chain process with a rollup that has any number of funded accounts. */
export interface SeededRollup {
  readonly node: LocalNode;
  readonly provider: JsonRpcProvider;
  readonly fixture: RollupFixture;
  /** Path of the deployment file. */
  readonly deployment: string;
  /** Puts the snapshot from which a node must start into that node's folder for snapshots. */
  installSnapshot(folder: string): void;
  /** Makes the staking contract report the whole stake for an address. Every player has it already. */
  giveStake(owner: string): Promise<void>;
  /** Signs a transfer from one player to the next. */
  transfer(from: number, nonce: number, amount?: bigint): Buffer;
  stop(): Promise<void>;
}

/**
 * Starts a chain, and opens the accounts without any transactions. Layer 1 does not execute batches, so the first batch
 * simply claims a state that has them. Once that batch is final, nodes accept a snapshot of it.
 */
export async function startSeededRollup(accounts: number): Promise<SeededRollup> {
  const crypto = await createLedgerCrypto();
  const { sign } = nativeSigner();
  const players = Array.from({ length: PLAYERS }, (_, number) => player(number));
  const random = new Uint8Array(randomBytes(ADDRESS_BYTES * accounts));
  const ownerOf = (at: number) => players[at]?.address ?? random.subarray(ADDRESS_BYTES * at, ADDRESS_BYTES * (at + 1));
  const ledger = new Ledger(crypto);
  openAccounts(
    ledger,
    Array.from({ length: accounts }, (_, at) => ownerOf(at)),
    accounts,
  );

  const now = (): number => Math.floor(Date.now() / 1_000);
  const node = await startAnvil({ chainId: CHAIN_ID, args: ["--timestamp", `${now() - 600}`] });
  const provider = providerAt(node.url);
  const fixture = await deployRollupFrom(accountsOn(provider, 5), TERMS);
  const { batch, hash } = await new Layer2(fixture, ledger).run([segmentOf(0)]);
  const rollup = await fixture.rollup.getAddress();
  const gateway = await fixture.gateway.getAddress();
  const snapshot = join(temporaryFolder("snapshot-"), `${batch.number}-${hash}.snapshot`);
  const bytes = { parent: getBytes(batch.parent), poster: getBytes(batch.poster), data: getBytes(batch.data) };
  const state = { ...batch.state, root: getBytes(batch.state.root) };
  const seed = { hash, batch: { ...batch, ...bytes, state, mode: DATA_MODE.Calldata } };
  await writeSnapshot(
    snapshot,
    { chainId: BigInt(CHAIN_ID), rollup, queueBlock: batch.blockNumber, ...seed },
    ledger,
    [],
  );
  const setToOne = (slot: string) => node.rpc<void>("anvil_setStorageAt", [STAKING.address, slot, toBeHex(1, 32)]);
  const giveStake = (owner: string): Promise<void> =>
    setToOne(keccak256(AbiCoder.defaultAbiCoder().encode(["address", "uint256"], [owner, STAKING.holdingsSlot])));
  await node.rpc("anvil_setCode", [STAKING.address, (await buildArtifacts()("COSStaking")).deployedBytecode]);
  await setToOne(toBeHex(STAKING.totalSlot, 32));
  for (const { address } of players) await giveStake(hexlify(address));
  await node.rpc("evm_setNextBlockTimestamp", [now()]);
  await node.rpc("evm_mine");
  await node.rpc("evm_setIntervalMining", [1]);

  const digests = new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(fixture.domain)));
  const secrets = players.map(({ key }) => getBytes(key.privateKey));
  const Rollup = { address: rollup, block: Number(fixture.beginning.blockNumber) };
  return {
    node,
    provider,
    fixture,
    deployment: writeDeploymentFile(CHAIN_ID, { Gateway: gateway, Rollup, COSStaking: STAKING.address }),
    giveStake,
    installSnapshot(folder) {
      mkdirSync(folder, { recursive: true });
      copyFileSync(snapshot, join(folder, basename(snapshot)));
    },
    transfer(from, nonce, amount = 1n) {
      const to = (from + 1) % PLAYERS;
      const transfer = { kind: "Transfer", from: 2 * from + 2, to: 2 * to + 2, amount } as const;
      const signer = { holder: 2 * from + 1, owner: players[from]!.address, nonce: BigInt(nonce) };
      const digest = digests.digest(transfer, { receiver: players[to]!.address, asset: 0 }, signer);
      return Buffer.concat([encodeTransaction(transfer), sign(secrets[from]!, digest)]);
    },
    async stop() {
      provider.destroy();
      await node.stop();
    },
  };
}
