import { AbiCoder, keccak256 } from "ethers";

/** Returns the commitment that precedes the purchase of a label for `to`. `secret` is 32 random bytes. */
export const nameCommitment = (label: string, to: string, secret: string): string =>
  keccak256(AbiCoder.defaultAbiCoder().encode(["string", "address", "bytes32"], [label, to, secret]));

/** Returns the typed data (EIP-712) by which an account agrees to show a name that it is given until `deadline`. */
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
