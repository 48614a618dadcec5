import { TypedDataEncoder, ZeroAddress, ZeroHash, getBytes, hexlify, parseEther, type Signer } from "ethers";
import { encodeLeaf } from "../../../protocol/layer2/ledger/leaves";
import { TransactionDigests, encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { mined } from "../../../sdk/chain/mined";
import type { OperatorMock, RollupVault } from "../../../typechain-types";
import { deploy } from "../contracts/crosschain";
import { crypto, segmentOf } from "../layer2/ledger";
import { Layer2, launched, type PostedBatch, type RollupFixture } from "../layer2/rollup";
import { BNB_ASSET, withdraw, type LeafProofStruct } from "../layer2/vault";
import { fundedAccount, loadMainnet, type Mainnet } from "./mainnet";

/** The mainnet deployment, in the form that `Layer2` needs. `bank` is the rollup's real vault. */
export interface MainnetRollup extends Mainnet, RollupFixture {
  readonly bank: RollupVault;
}

/** The leaves that the first deposit and the first withdrawal after it create. */
export const LEAF = { account: 1, balance: 2, exit: 3 } as const;

/** Deploys the mainnet values, pays the bonds of the sequencer and of `other`, and posts the empty first batch. */
export async function deployMainnetRollup(): Promise<MainnetRollup> {
  const mainnet = await loadMainnet();
  const { accessManager: manager, gateway } = mainnet.deployment;
  const { vault: bank, ...contracts } = mainnet.deployment.rollup!;
  const { rollup } = contracts;
  const sequencer = await fundedAccount("sequencer");
  const other = await fundedAccount("other poster");
  for (const poster of [sequencer, other]) await rollup.connect(poster).payBond({ value: parseEther("100") });
  const verifyingContract = await rollup.getAddress();
  const domain = { name: "COS GameNet", version: "1", chainId: 31_337n, verifyingContract } as const;
  const { time, blockNumber } = await rollup.head();
  const state = { root: ZeroHash, nextLeaf: 1, queue: 0n, work: 0n };
  const header = { number: 0n, parent: ZeroHash, poster: ZeroAddress, mode: 0, segments: 0, data: ZeroHash };
  return launched<MainnetRollup>({
    ...mainnet,
    ...contracts,
    manager,
    gateway,
    bank,
    sequencer,
    other,
    domain,
    wallets: mainnet.attesters.toSorted((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1)),
    vault: await deploy<OperatorMock>("OperatorMock"),
    admin: mainnet.multisig,
    prover: await fundedAccount("prover"),
    stranger: await fundedAccount("stranger"),
    beginning: { ...header, state, time, queueTime: time, postedAt: time, blockNumber },
    digests: new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(domain))),
  });
}

/** Deposits BNB for `user`, and returns the number of the L1 queue entry. */
export async function deposit(layer2: Layer2, bank: RollupVault, user: Signer, amount: bigint): Promise<bigint> {
  const value = amount + (await layer2.fixture.rollup.depositPrice());
  return layer2.recordEntry(await mined(bank.connect(user).deposit(BNB_ASSET, amount, user, 0, { value })));
}

/** Forces a withdrawal from the balance that the first deposit created. */
export async function forceWithdrawal(layer2: Layer2, user: Signer, amount: bigint): Promise<void> {
  await layer2.force(user, encodeTransaction(withdraw(LEAF.balance, amount, getBytes(await user.getAddress()))));
}

/** Posts a batch of one segment that claims a false state. */
export async function postInvalid(layer2: Layer2, poster?: Signer): Promise<PostedBatch> {
  return layer2.post(Layer2.lie(await layer2.draft([segmentOf(0)]), 0), poster);
}

/** Returns the current content of a leaf, with its Merkle path. */
export function leafProof({ ledger }: Layer2, index: number): LeafProofStruct {
  const leaf = hexlify(encodeLeaf(ledger.committedLeaf(index)!));
  return { index, leaf, siblings: ledger.prove(index).map((hash) => hexlify(hash)) };
}
