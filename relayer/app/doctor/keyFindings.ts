import { computeAddress, formatEther, formatUnits } from "ethers";
import type { RelayerConfig } from "../../config/config";
import { ChainAccess } from "../chainAccess";
import { addressOf, loadPrivateKey, type KeyOptions, type KeySource } from "../../../runtime/config/keystore";
import { RESERVE_GAS } from "../checks/balanceCheck";
import { fail, find, type Finding } from "./finding";

/**
 * Returns the address of a key, or undefined if its keystore cannot be read. A separate check reports unreadable
 * keystores.
 */
export const knownAddress = (source: KeySource): Promise<string | undefined> =>
  addressOf(source).catch(() => undefined);

/**
 * Checks that the keys can be loaded, that the signing key is in each chain's current signer set, and that the sender
 * account has enough funds for gas.
 */
export async function keyFindings(config: RelayerConfig, keys: KeyOptions, signal: AbortSignal): Promise<Finding[]> {
  const findings: Finding[] = [];
  const { signer, sender } = config;
  const { attestor, certifier, deliverer, watchtower, challenger, sequencer } = config.roles;
  if (signer !== undefined && (attestor || certifier)) {
    findings.push(await openFinding("signer", signer, keys));
    const address = await knownAddress(signer);
    for (const chain of config.chains) {
      if (address === undefined) break;
      const remedy = "Register this signing key for an active validator. The next epoch will then include it.";
      findings.push(
        await find(chain.name, "has the signer in its current epoch", remedy, async () => {
          const { epoch, signers } = await new ChainAccess(chain).currentEpoch(signal);
          return signers.includes(address)
            ? `${address} is one of ${signers.length} signers in epoch ${epoch}`
            : fail(`${address} is not in epoch ${epoch}`);
        }),
      );
    }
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
    findings.push(await openFinding("sender", sender, keys));
    const address = await knownAddress(sender);
    for (const chain of config.chains) {
      if (address === undefined) break;
      findings.push(
        await find(
          chain.name,
          "has enough funds in the sender account",
          `Send native tokens to ${address} to pay for gas.`,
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

function openFinding(name: "signer" | "sender", source: KeySource, keys: KeyOptions): Promise<Finding> {
  return find(name, "can be opened", `Check ${name}.keystore and ${name}.passwordFile.`, async () => {
    const address = computeAddress(await loadPrivateKey(source, keys));
    return address === (await addressOf(source)) ? address : fail("the address in the keystore does not match its key");
  });
}
