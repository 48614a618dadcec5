import { AbiCoder, keccak256 } from "ethers";

/**
 * Computes the commitment to submit with `Names.commit` before buying a name. It hides the name until the purchase.
 *
 * @param label The label to register, such as `ada`.
 * @param to The address that will own the name.
 * @param secret 32 random bytes in hex. Keep them, because the purchase needs the same value.
 */
export const nameCommitment = (label: string, to: string, secret: string): string =>
  keccak256(AbiCoder.defaultAbiCoder().encode(["string", "address", "bytes32"], [label, to, secret]));

/**
 * Builds the EIP-712 typed data with which an account agrees to use a name that it is given as its display name.
 *
 * @param names The address of the `Names` contract.
 * @param node The name's namehash, from `nodeOf`.
 * @param deadline The time until which the consent is valid, in Unix seconds.
 * @returns The `domain`, `types` and `message` to pass to `signTypedData`.
 */
export const nameConsent = (chainId: bigint | number, names: string, node: string, deadline: bigint | number) => ({
  domain: { name: "COS names", version: "1", chainId, verifyingContract: names },
  types: {
    Consent: [
      { name: "node", type: "bytes32" },
      { name: "deadline", type: "uint256" },
    ],
  },
  message: { node, deadline },
});
