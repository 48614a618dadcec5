import { expect } from "chai";
import { copyFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { stringify } from "yaml";
import { loadConfig } from "../../../relayer/app/loadConfig";
import { relayerBackupPlan } from "../../../relayer/app/relayerData";
import { KeySigner, loadPrivateKey, writeKeystore, type LocalKeySource } from "../../../runtime/config/keystore";
import { backUp, restoreElsewhere } from "../../support/backups";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { opposite } from "../../../relayer/cassini/lane";
import type { CassiniChain } from "../../../relayer/cassini/cassiniRun";
import { until } from "../../support/until";
import { FakeChain, THERE } from "./support/fakeChain";
import { Operator, StorePeer, epochOf, walletOf } from "../../support/scenes/operators";

const LANES = [THERE, opposite(THERE)];
const NAMES = ["alice", "bob", "carol", "dave"];
const BLOCKS_AFTER_BACKUP = 3;

/** Gives a running operator a configuration and a keystore, and backs it up as `relayer backup` does. */
async function backUpOperator({ name, database }: Operator): Promise<string> {
  const path = (file: string): string => join(dirname(database), file);
  await writeKeystore(path("signer.json"), walletOf(name).privateKey, "password", { light: true });
  await writeFile(path("signer.password"), "password");
  const settings = {
    operator: name,
    store: { sqlite: database },
    chains: [{ name: "here", deployment: writeDeploymentFile(31_337), rpcUrls: ["http://127.0.0.1:1"] }],
    signer: { keystore: "signer.json", passwordFile: "signer.password" },
  };
  await writeFile(path("relayer.yaml"), stringify(settings));
  return backUp(relayerBackupPlan(path("relayer.yaml"), {}));
}

/** Restores a backup in an empty folder, checks that its key is the operator's, and returns the database's path. */
async function restoreOperator({ signer, database }: Operator, backup: string): Promise<string> {
  const config = loadConfig(await restoreElsewhere(backup), {});
  const key = await loadPrivateKey(config.signer as LocalKeySource, { prompt: undefined, warn: () => undefined });
  expect(new KeySigner(key).address).to.equal(signer.address);
  expect(config.store).not.to.deep.equal({ sqlite: database });
  return (config.store as { readonly sqlite: string }).sqlite;
}

describe("Attestor: restoring from an online backup", () => {
  let here: FakeChain;
  let there: FakeChain;
  let operators: Operator[];

  beforeEach(() => {
    here = new FakeChain(THERE, epochOf(1n, NAMES));
    there = new FakeChain(opposite(THERE), epochOf(1n, NAMES));
    for (const chain of [here, there]) chain.automine = false;
    operators = [];
  });
  afterEach(() => Promise.all(operators.map((operator) => operator.close())));

  async function opened(name: string, backup?: string): Promise<Operator> {
    const operator = new Operator(name);
    operators.push(operator);
    if (backup !== undefined) await copyFile(backup, operator.database);
    await operator.open();
    return operator;
  }

  async function start(operator: Operator, others: readonly Operator[]): Promise<void> {
    const access = (chain: FakeChain): CassiniChain => ({
      reader: chain,
      startBlock: 0n,
      pollMs: 20,
      payout: walletOf(operator.name).address,
    });
    const chains = new Map([
      [31337n, access(here)],
      [31338n, access(there)],
    ]);
    const peers = others.map((other) => new StorePeer(other.name, LANES, () => other.store));
    const authority = { chainId: 31337n, gateway: here.gateway };
    await operator.start({ lanes: LANES, chains, peers: () => peers, authority });
  }

  const lastOf = (operator: Operator, at: Operator): Promise<bigint | undefined> =>
    at.store.attestations.lastBlockOf(THERE, operator.signer.address);
  const signedBy = (operator: Operator) =>
    operator.store.attestations.bySigner(THERE, operator.signer.address, -1n, 100);

  function nextBlock(): void {
    here.send();
    here.settle();
  }

  /** Alice signs, is backed up, signs more, and loses her store. */
  async function lostAfterBackup() {
    const alice = await opened("alice");
    const bob = await opened("bob");
    const carol = await opened("carol");
    await Promise.all(
      [alice, bob, carol].map((each) =>
        start(
          each,
          [alice, bob, carol].filter((one) => one !== each),
        ),
      ),
    );
    nextBlock();
    await until("Alice signs the latest block", async () => (await lastOf(alice, alice)) === here.head);
    const before = await signedBy(alice);
    const backup = await backUpOperator(alice);
    for (let block = 0; block < BLOCKS_AFTER_BACKUP; block++) nextBlock();
    await until(
      "Alice has her own and Bob's signature of the latest block",
      async () => (await lastOf(alice, alice)) === here.head && (await lastOf(alice, bob)) === here.head,
    );
    const all = await signedBy(alice);
    expect(all.length).to.be.greaterThan(before.length);
    const restored = await opened("alice", await restoreOperator(alice, backup));
    expect(await signedBy(restored)).to.deep.equal(before);
    await alice.close();
    return { restored, all, bob, carol };
  }

  it("recovers from its peers the signatures that it made after the backup, and signs nothing new for those blocks", async () => {
    const { restored, all, bob, carol } = await lostAfterBackup();
    await start(restored, [bob, carol]);
    await until(
      "the restored operator signs the latest block",
      async () => (await lastOf(restored, restored)) === here.head,
    );
    expect(await signedBy(restored)).to.deep.equal(all);
    const adopted = restored.events.find((event) => event.kind === "recovered" && event.lane === THERE);
    expect(adopted).to.deep.include({ adopted: all.length - 1 });
  });

  it("recreates the signatures that it made after the backup, byte for byte, if no peer has a copy of them", async () => {
    const { restored, all } = await lostAfterBackup();
    // Operators of the same names with empty stores.
    await start(restored, [await opened("bob"), await opened("carol")]);
    await until(
      "the restored operator signs the latest block",
      async () => (await lastOf(restored, restored)) === here.head,
    );
    expect(await signedBy(restored)).to.deep.equal(all);
    const recovered = restored.events.find((event) => event.kind === "recovered" && event.lane === THERE);
    expect(recovered).to.deep.include({ adopted: 0 });
    expect(restored.events.filter(({ kind }) => kind === "signing_rejected")).to.deep.equal([]);
  });
});
