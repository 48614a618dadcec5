import { TypedDataEncoder, getBytes, type Signer } from "ethers";
import { ethers } from "hardhat";
import { TransactionDigests } from "../../../protocol/layer2/transactions/transactions";
import { mined } from "../../../sdk/chain/mined";
import type { Rollup, RollupVault } from "../../../typechain-types";
import { crypto } from "../../support/layer2/ledger";
import { Layer2, bodyOf, type BatchStruct } from "../../support/layer2/rollup";
import { parts } from "../../support/scenes/deployment";
import { running, type TasksFixture } from "../support";

export interface PostedLayer2 extends TasksFixture {
  readonly rollup: Rollup;
  readonly vault: RollupVault;
  readonly layer2: Layer2;
}

/** Pays the bond of a deployment's sequencer, and returns its layer 2, which has no batch yet. */
export async function bondedLayer2({ deployment }: TasksFixture, sequencer: Signer): Promise<Layer2> {
  const { rollup: contracts, deploymentFile } = deployment;
  if (contracts === undefined) throw new Error("not the home chain");
  const rollup = await ethers.getContractAt("Rollup", await contracts.rollup.getAddress());
  await rollup.connect(sequencer).payBond({ value: await rollup.BOND() });
  const block = (await ethers.provider.getBlock(deploymentFile.contracts.Rollup?.block ?? 0))!;
  const domain = { name: "COS GameNet", version: "1", chainId: 31_337n, verifyingContract: await rollup.getAddress() };
  const seconds = BigInt(block.timestamp);
  const ZERO = ethers.ZeroHash;
  const beginning: BatchStruct = {
    number: 0n,
    parent: ZERO,
    state: { root: ZERO, nextLeaf: 1, queue: 0n, work: 0n },
    time: seconds,
    queueTime: seconds,
    postedAt: seconds,
    blockNumber: BigInt(block.number),
    poster: ethers.ZeroAddress,
    mode: 0,
    segments: 0,
    data: ZERO,
  };
  const digests = new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(domain)));
  return new Layer2({ rollup, admin: sequencer, sequencer, beginning, digests } as never);
}

/** Layer 2 of a deployment, with a bonded sequencer whose batch 2 consumes a deposit. */
export async function postedLayer2(): Promise<PostedLayer2> {
  const fixture = await running();
  const { sequencer, user } = await parts();
  const layer2 = await bondedLayer2(fixture, sequencer);
  const { rollup } = layer2.fixture;
  const vault = await ethers.getContractAt("RollupVault", await fixture.deployment.rollup!.vault.getAddress());
  await layer2.launch();
  const deposit = await vault
    .connect(user)
    .deposit(0, 1_000n, await user.getAddress(), 0, { value: 1_000n + (await rollup.depositPrice()) });
  layer2.recordEntry(await mined(deposit));
  await layer2.run([bodyOf(layer2, 1)]);
  return { ...fixture, rollup, vault, layer2 };
}
