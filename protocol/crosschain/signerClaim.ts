import type { TypedDataDomain } from "ethers";

/** The EIP-712 type with which a signing key consents to being registered to an operator. */
export const SIGNER_CLAIM_TYPES = {
  SignerClaim: [
    { name: "operator", type: "address" },
    { name: "signer", type: "address" },
  ],
};

/** Returns the EIP-712 domain of the validator registry at an address. */
export function signerClaimDomain(chainId: bigint, registry: string): TypedDataDomain {
  return { name: "ValidatorRegistry", version: "1", chainId, verifyingContract: registry };
}
