import { EAS, type EASAbi } from "../../abi/eas";
import type { Returned } from "../../contractAbi";

/** The result of `getAttestation`. All fields are zero for an unknown id. */
export type RawAttestation = Returned<EASAbi, "getAttestation">;

interface Log {
  readonly address: string;
  readonly topics: readonly string[];
  readonly data: string;
}

/**
 * Finds the UID of the attestation that `writer` made, in a receipt's logs. It filters by attester because the receipt
 * of a bundle can also contain other accounts' attestations.
 */
export const attestedIn = (logs: readonly Log[], eas: string, writer: string): string | undefined =>
  logs.find(
    ({ address, topics: [event, , attester = 0] }) =>
      BigInt(address) === BigInt(eas) &&
      event === EAS.getEvent("Attested").topicHash &&
      BigInt(attester) === BigInt(writer),
  )?.data;
