import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Wallet, parseEther, type BaseWallet, type Signer } from "ethers";
import { writeKeystore } from "../runtime/config/keystore";
import { mined } from "../sdk/chain/mined";
import { freePort } from "./nodes/nodes";
import type { ProcessPlace } from "./relayerProcess";

const KEY_PASSWORD = "local";

/** An operator's accounts and keys before its registration. */
export interface LocalOperator {
  readonly name: string;
  readonly directory: string;
  readonly index: number;
  readonly attester: BaseWallet;
  readonly sender: BaseWallet;
  readonly url: string;
  readonly port: number;
  readonly peers: readonly string[];
}

/**
 * Creates the keys of new operators and writes their keystores.
 * @param first The index of the first operator's account in the development mnemonic.
 */
export async function makeOperators(directory: string, operators: number, first: number): Promise<LocalOperator[]> {
  const ports = await Promise.all(Array.from({ length: operators }, freePort));
  const urls = ports.map((port) => `http://127.0.0.1:${port}`);
  return Promise.all(
    ports.map(async (port, index) => {
      const folder = join(directory, `operator-${index + 1}`);
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, "password"), KEY_PASSWORD, { mode: 0o600 });
      const attester = Wallet.createRandom();
      const sender = Wallet.createRandom();
      await writeKeystore(join(folder, "signer.json"), attester.privateKey, KEY_PASSWORD, { light: true });
      await writeKeystore(join(folder, "sender.json"), sender.privateKey, KEY_PASSWORD, { light: true });
      return {
        name: `operator-${index + 1}`,
        directory: folder,
        index: first + index,
        attester,
        sender,
        url: urls[index] as string,
        port,
        peers: urls.filter((_, other) => other !== index),
      };
    }),
  );
}

export async function fundSenders(bank: Signer, operators: readonly LocalOperator[]): Promise<void> {
  const sent = [];
  for (const { sender } of operators) {
    sent.push(await bank.sendTransaction({ to: sender.address, value: parseEther("100") }));
  }
  await Promise.all(sent.map(mined));
}

export interface RelayerPlace {
  readonly operator: LocalOperator;
  /** True for an API-only process. */
  readonly isResponsive: boolean;
  readonly place: ProcessPlace;
}

/**
 * Lists the relayer processes to start, one for each operator. If `postgres` is set, the first operator also gets a
 * second relayer and an API-only process, which share that database.
 */
export async function relayerPlaces(
  operators: readonly LocalOperator[],
  postgres: string | undefined,
): Promise<readonly RelayerPlace[]> {
  const places = operators.map((operator) => ({ operator, isResponsive: false, place: operator }));
  const [shared] = operators;
  if (postgres === undefined || shared === undefined) return places;
  const another = async (name: string): Promise<ProcessPlace> => {
    const directory = join(shared.directory, name);
    mkdirSync(directory, { recursive: true });
    return { name: `${shared.name}-${name}`, url: `http://127.0.0.1:${await freePort()}`, directory };
  };
  const first = await another("first");
  return [
    { operator: shared, isResponsive: false, place: first },
    ...places.slice(1),
    { operator: shared, isResponsive: false, place: await another("second") },
    // The API-only process uses the operator's public URL, and serves the signatures that the other processes wrote.
    { operator: shared, isResponsive: true, place: shared },
  ];
}
