import { computeAddress, formatEther, formatUnits } from "ethers";
import { nativeSymbolOf } from "../../../protocol/chains";
import { documentLink } from "../../../runtime/hints";
import type { RelayerConfig } from "../../config/config";
import { ChainAccess } from "../chainAccess";
import {
  addressOf,
  loadPrivateKey,
  type KeyOptions,
  type KeySource,
  type LocalKeySource,
} from "../../../runtime/config/keystore";
import { RESERVE_GAS } from "../../../runtime/txManager/fees/gasLimit";
import { readKeyRotation } from "../keyRotation";
import { fail, find, type Finding } from "./finding";
import { transactionFinding, typedDataFinding } from "./remoteKeyFindings";

/**
 * Returns the address of a key, or undefined if its keystore cannot be read. A separate check reports unreadable
 * keystores.
 */
export const knownAddress = (source: KeySource, prompt?: KeyOptions["prompt"]): Promise<string | undefined> =>
  addressOf(source, prompt).catch(() => undefined);

/**
 * Checks that the keys can be loaded, that the signing key is in each chain's current signer set, and that the sender
 * account has enough funds for gas.
 */
export async function keyFindings(config: RelayerConfig, keys: KeyOptions, signal: AbortSignal): Promise<Finding[]> {
  const findings: Finding[] = [];
  const { signer, sender } = config;
  const { attestor, certifier, deliverer, watchtower, challenger, sequencer } = config.roles;
  if (signer !== undefined && (attestor || certifier)) {
    findings.push(...(await signerFindings(config, signer, keys, signal)));
  }
  const sharing = deliverer || watchtower || challenger || (certifier && config.send);
  if (config.rollup?.sequencer !== undefined && config.rollup.sequencer.mode !== "calldata") {
    findings.push(
      await find(
        "sequencer",
        "posts blobs from an account that sends nothing else",
        "Run the other roles in a separate process with its own sender key, or set rollup.sequencer.mode to calldata.",
        async () =>
          sharing ? fail("other roles in this process use the same account") : "only the sequencer uses the account",
      ),
    );
  }
  const sends = deliverer || watchtower || challenger || sequencer || (certifier && config.send);
  if (sender !== undefined && sends) {
    const hasBlobs = (config.rollup?.sequencer?.mode ?? "calldata") !== "calldata";
    const needs = { chainIds: config.chains.map(({ chainId }) => chainId), hasBlobs };
    findings.push(
      await ("rpc" in sender
        ? transactionFinding("sender", sender, needs, signal)
        : openFinding("sender", sender, keys)),
    );
    const address = await knownAddress(sender);
    for (const chain of config.chains) {
      if (address === undefined) break;
      findings.push(
        await find(
          chain.name,
          "has enough funds in the sender account",
          `Send ${nativeSymbolOf(chain.chainId)} to ${address} to pay for gas.`,
          async () => {
            const balance = await new ChainAccess(chain).balance(address, signal);
            const min = chain.maxGasPrice * RESERVE_GAS;
            return balance >= min
              ? `${address} has ${formatEther(balance)}`
              : fail(
                  `${address} has ${formatEther(balance)}, less than ${formatEther(min)}, the cost of 5 million gas at ` +
                    `${formatUnits(chain.maxGasPrice, "gwei")} gwei`,
                );
          },
        ),
      );
    }
  }
  return findings;
}

/** Checks the signing keys, their membership in each chain's signer set, and the progress of a key rotation. */
async function signerFindings(
  { nextSigner, chains }: RelayerConfig,
  signer: KeySource,
  keys: KeyOptions,
  signal: AbortSignal,
): Promise<readonly Finding[]> {
  const usable = (name: string, source: KeySource): Promise<Finding> =>
    "rpc" in source ? typedDataFinding(name, source, "validator", signal) : openFinding(name, source, keys);
  const findings = [await usable("signer", signer), ...(nextSigner ? [await usable("nextSigner", nextSigner)] : [])];
  const current = await knownAddress(signer);
  const next = nextSigner && (await knownAddress(nextSigner));
  if (current === undefined) return findings;
  const own = next === undefined ? [current] : [current, next];
  const access = chains.map((chain) => new ChainAccess(chain));
  const remedy = "Register this signing key for an active validator. The next epoch will then include it.";
  for (const chain of access) {
    findings.push(
      await find(chain.config.name, "has the signer in its current epoch", remedy, async () => {
        const { epoch, signers } = await chain.currentEpoch(signal);
        const member = own.find((key) => signers.includes(key));
        return member === undefined
          ? fail(`${own.join(" or ")} is not in epoch ${epoch}`)
          : `${member} is one of ${signers.length} signers in epoch ${epoch}`;
      }),
    );
  }
  if (next === undefined) return findings;
  const guide = `See ${documentLink("docs/guides/operate/maintenance.md#replace-the-signing-key")}.`;
  const rotation = await find("nextSigner", "replaces the signer", guide, async () => {
    if (next === current) return fail("signer and nextSigner are the same key");
    const { stage, summary = "" } =
      (await readKeyRotation(access, { signer: current, nextSigner: next }, signal)) ?? {};
    return stage === "misconfigured" ? fail(summary) : summary;
  });
  return [...findings, rotation];
}

function openFinding(name: string, source: LocalKeySource, keys: KeyOptions): Promise<Finding> {
  return find(name, "can be opened", `Check ${name}.keystore and ${name}.passwordFile.`, async () =>
    computeAddress(await loadPrivateKey(source, keys)),
  );
}
