import { Signature } from "ethers";
import { SIGNER_CLAIM_TYPES, signerClaimDomain } from "../../protocol/crosschain/signerClaim";
import type { KeyOptions, KeySource } from "../../runtime/config/keystore";
import { configError } from "../../runtime/config/settings";
import { openKey } from "../../runtime/signers/openKey";
import { RemoteKey } from "../../runtime/signers/remoteKey";
import type { RelayerConfig } from "../config/config";
import { announceWait } from "../../sdk/announceWait";
import { checkSignerNetworks } from "./homeNetwork/signerNetwork";

/** A signing key's address, and its 64-byte signature (EIP-2098) of `signerClaimDigest(operator, signer)`. */
export interface Consent {
  readonly signer: string;
  readonly consent: string;
}

/**
 * Signs the consent that the validator registry requires before it registers a signing key. The key is `nextSigner` if
 * that is configured, and otherwise `signer`.
 * @param operator The address of the validator's owner account.
 * @throws `CONFIG_INVALID` if the configuration has no signing key or no home chain, or if the key serves another
 * network. Also throws the errors of `RemoteKey`.
 */
export async function signConsent(config: RelayerConfig, operator: string, options: KeyOptions): Promise<Consent> {
  const source = config.nextSigner ?? config.signer;
  const home = config.chains.find(({ registry }) => registry !== undefined);
  if (source === undefined) throw configError(["signer: Configure the signing key that you want to register."]);
  if (home?.registry === undefined) {
    throw configError(["chains: Add the home chain, which has the validator registry."]);
  }
  await checkSignerNetworks(config, options.prompt);
  return consentOf(source, { chainId: home.chainId, registry: home.registry }, operator, options);
}

/** Like {@link signConsent}, for a key that is not in a configuration yet. */
export async function consentOf(
  source: KeySource,
  home: { readonly chainId: bigint; readonly registry: string },
  operator: string,
  options: KeyOptions,
): Promise<Consent> {
  const key = await openKey(source, options);
  // A registration cannot be undone, so make sure first that the signer can do the key's work.
  if (key instanceof RemoteKey) {
    await announceWait("the remote signer", key.requireTypedData("validator", new AbortController().signal));
  }
  const domain = signerClaimDomain(home.chainId, home.registry);
  const signing = key.signTypedData(domain, SIGNER_CLAIM_TYPES, { operator, signer: key.address });
  const signature = await announceWait("the signer to sign the consent", signing);
  return { signer: key.address, consent: Signature.from(signature).compactSerialized };
}
