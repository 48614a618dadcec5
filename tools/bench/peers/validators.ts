import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { LOCAL } from "../../../devnet/differences";
import { ACCOUNTS, type LocalNetwork } from "../../../devnet/network";
import { LIVE_ACK_DELAY_MS } from "../../../protocol/chains";
import { startProcess, type MeasuredProcess } from "./measuredProcess";
import type { RequestMeter } from "./requestMeter";

export interface Validator {
  readonly process: MeasuredProcess;
  /** The lowercase address of its sender account. */
  readonly sender: string;
}

export interface ValidatorOptions {
  readonly network: LocalNetwork;
  /** The network's folder, with the deployment files and the operators' keys. */
  readonly directory: string;
  readonly meter: RequestMeter;
}

/** Returns the settings whose defaults differ on a local chain. Older releases reject those that they do not know. */
function liveSettingsOf(checkout: string): object {
  const example = readFileSync(join(checkout, "relayer/config.example.yaml"), "utf8");
  return example.includes("ackDelayMs") ? { ackDelayMs: LIVE_ACK_DELAY_MS } : {};
}

async function publicUrlOf({ home }: LocalNetwork, index: number): Promise<string> {
  const account = await home.account(ACCOUNTS.operators + index).getAddress();
  const operator = await home.deployment.validatorRegistry?.operatorOf(account);
  if (operator === undefined) throw new Error("the home chain has no validator registry");
  return operator.publicUrl;
}

/** Starts the relayer of a checkout for a registered validator, with the default roles and settings. */
export async function startValidator(options: ValidatorOptions, checkout: string, index: number): Promise<Validator> {
  const { network, meter } = options;
  const name = `operator-${index + 1}`;
  const directory = join(options.directory, name);
  const url = await publicUrlOf(network, index);
  const chains = [network.home, network.remote].map(async (chain) => ({
    name: chain.name,
    deployment: join(options.directory, `${chain.name}.json`),
    rpcUrls: (await meter.urlsFor(name, chain)).map((rpcUrl, at) => ({ url: rpcUrl, operator: `provider-${at}` })),
    votes: chain.votes,
    maxGasPriceGwei: LOCAL.chains.maxGasPriceGwei,
    ...liveSettingsOf(checkout),
  }));
  const passwordFile = join(directory, "password");
  const senderFile = join(directory, "sender.json");
  const settings = {
    operator: name,
    roles: { attestor: true, deliverer: true },
    send: true,
    chains: await Promise.all(chains),
    signer: { keystore: join(directory, "signer.json"), passwordFile },
    sender: { keystore: senderFile, passwordFile },
    peers: { fromRegistry: true },
    store: { sqlite: "relayer.sqlite" },
    api: { host: "127.0.0.1", port: Number(new URL(url).port), publicUrl: url },
  };
  const config = join(directory, "relayer.yaml");
  writeFileSync(config, stringify(settings), { mode: 0o600 });

  const args = [join(checkout, "tools/build/launch.cjs"), "relayer", "run", "--config", config];
  const isReady = (): Promise<boolean> =>
    fetch(`${url}/ready`).then(
      ({ ok }) => ok,
      () => false,
    );
  const { address } = JSON.parse(readFileSync(senderFile, "utf8")) as { readonly address: string };
  return { process: await startProcess({ name, directory, args, isReady }), sender: `0x${address}` };
}
