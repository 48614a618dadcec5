import { Interface } from "ethers";

const PARTIES = "address indexed recipient, address indexed attester, bytes32 uid, bytes32 indexed schemaUID";

/** The used part of the Ethereum Attestation Service, which is the same in EAS 1.4.0 and in BAS (EAS 1.3.0). */
export const EAS = new Interface([
  `event Attested(${PARTIES})`,
  `event Revoked(${PARTIES})`,
  "function attest((bytes32 schema, (address recipient, uint64 expirationTime, bool revocable, bytes32 refUID, bytes data, uint256 value) data) request) payable returns (bytes32)",
  "function multiRevoke((bytes32 schema, (bytes32 uid, uint256 value)[] data)[] requests) payable",
  "function getAttestation(bytes32 uid) view returns ((bytes32 uid, bytes32 schema, uint64 time, uint64 expirationTime, uint64 revocationTime, bytes32 refUID, address recipient, address attester, bool revocable, bytes data))",
  "function getSchemaRegistry() view returns (address)",
]);

export const SCHEMA_REGISTRY = new Interface([
  "function register(string schema, address resolver, bool revocable) returns (bytes32)",
  "function getSchema(bytes32 uid) view returns ((bytes32 uid, address resolver, bool revocable, string schema))",
]);

/** The answer of `getAttestation`; all zero for an unknown id. */
export interface Attestation
  extends
    Readonly<Record<"uid" | "schema" | "refUID" | "recipient" | "attester" | "data", string>>,
    Readonly<Record<"time" | "expirationTime" | "revocationTime", bigint>> {
  readonly revocable: boolean;
}

interface Log {
  readonly address: string;
  readonly topics: readonly string[];
  readonly data: string;
}

/** Finds the id of a writer's attestation in a receipt. A bundle's receipt also has those of other accounts. */
export const attestedIn = (logs: readonly Log[], eas: string, writer: string): string | undefined =>
  logs.find(
    ({ address, topics: [event, , attester = 0] }) =>
      BigInt(address) === BigInt(eas) &&
      event === EAS.getEvent("Attested")?.topicHash &&
      BigInt(attester) === BigInt(writer),
  )?.data;
