import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Wallet } from "ethers";
import { stringify } from "yaml";
import type { ContractTypes } from "../../deploy/contracts";
import { DeploymentError } from "../../deploy/deploymentError";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { latestEpochOf, publishEpoch, registerOperator } from "../../deploy/operators";
import { providerOf } from "../../sdk/chain/sendAndConfirm";
import type { TrialValidator } from "../../deploy/trial/trialAccounts";
import type { Rotation } from "../../protocol/crosschain/header";
import { OPERATOR_STATUS } from "../../relayer/cassini/operatorStatus";
import { writeKeystore } from "../../runtime/config/keystore";
import { taskCommand } from "../../runtime/hints";
import { freePort } from "../nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../relayerProcess";
import type { TrialSenders } from "./trialSenders";

type Registry = ContractTypes["ValidatorRegistry"];

/** The home chain's contracts. */
export type HomeContracts = DeployedContracts & { readonly validatorRegistry: Registry };

/** The interval at which the trial's programs poll the rollup. It is long, to stay within a free RPC plan. */
export const ROLLUP_POLL_MS = 5_000;

/**
 * Registers a validator unless it is registered, and returns its public URL on this machine. If another program has
 * taken the registered port, the validator moves to a free one.
 * @throws `DeploymentError` if the validator has left the active set.
 */
export async function registerValidator(
  contracts: HomeContracts,
  { name, owner, signer }: TrialValidator,
  senders: TrialSenders,
): Promise<string> {
  const registry = contracts.validatorRegistry;
  const before = await registry.operatorOf(owner);
  const registeredPort = Number(URL.parse(before.publicUrl)?.port ?? 0);
  const publicUrl = `http://127.0.0.1:${await freePort(registeredPort)}`;
  const isRegistered = before.status !== 0n;
  if (!isRegistered) {
    const options = senders.optionsFor(owner, `Staking and registering ${name}`);
    await registerOperator(contracts, { operator: owner, attester: signer, publicUrl }, options);
  } else if (before.publicUrl !== publicUrl) {
    const { to, data } = await registry.setPublicUrl.populateTransaction(publicUrl);
    await senders.send(owner, `Moving ${name} to ${publicUrl}`, { to, data });
  }
  if ((await registry.operatorOf(owner)).status !== OPERATOR_STATUS.active) {
    throw new DeploymentError(
      `${name} (${owner.address}) is not an active validator, and a trial needs all four. If it is jailed, run ` +
        `\`${taskCommand("validator:unjail")} --network trial --from ${owner.address}\`. Otherwise, end the trial ` +
        "and deploy a new one.",
    );
  }
  return publicUrl;
}

/** Returns the current epoch. If the next one is due, as it is after three days, it publishes that one first. */
export async function currentEpoch(registry: Registry, caller: Wallet, senders: TrialSenders): Promise<Rotation> {
  const block = await providerOf(caller).getBlock("latest");
  const isDue = BigInt(block?.timestamp ?? 0) >= (await registry.publishableFrom());
  if (isDue) return publishEpoch(registry, caller, senders.optionsFor(caller, "Publishing the epoch"));
  return latestEpochOf(registry);
}

/**
 * Writes a derived key to `<name>.json` in a folder, and returns its entry for a configuration file in that folder. The
 * password is as strong as a key, so the keystore needs no slow key derivation.
 */
export async function writeDerivedKey(directory: string, name: string, key: Wallet, password: string): Promise<object> {
  const source = { keystore: `${name}.json`, passwordFile: "password" };
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  writeFileSync(join(directory, source.passwordFile), password, { mode: 0o600 });
  rmSync(join(directory, source.keystore), { force: true });
  await writeKeystore(join(directory, source.keystore), key.privateKey, password, { light: true });
  return source;
}

export interface ValidatorOptions {
  readonly directory: string;
  readonly publicUrl: string;
  readonly keystorePassword: string;
  /** The entries of `chains` in `relayer.yaml`. */
  readonly chains: readonly object[];
  /** Whether the rollup has a sequencer, whose batches the validator must check. */
  readonly hasSite: boolean;
}

/** Writes a validator's keystores and an ordinary `relayer.yaml`, and starts its relayer. */
export async function startValidator(
  { name, signer, sender }: TrialValidator,
  { directory, publicUrl, keystorePassword, chains, hasSite }: ValidatorOptions,
): Promise<RelayerProcess> {
  const file = {
    operator: name,
    roles: { attestor: true, deliverer: true, certifier: hasSite, challenger: hasSite },
    send: true,
    chains,
    rollup: { pollMs: ROLLUP_POLL_MS, snapshots: false, freeze: false },
    signer: await writeDerivedKey(directory, "signer", signer, keystorePassword),
    sender: await writeDerivedKey(directory, "sender", sender, keystorePassword),
    store: { sqlite: "relayer.sqlite" },
    api: { host: "127.0.0.1", port: Number(new URL(publicUrl).port), publicUrl },
    peers: { fromRegistry: true },
  };
  return startRelayerProcess(stringify(file), { name, url: publicUrl, directory });
}
